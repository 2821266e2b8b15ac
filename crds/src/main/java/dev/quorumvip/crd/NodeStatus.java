package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one node knows of a virtual IP. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record NodeStatus(
        @JsonPropertyDescription("The name of the node.") @Required
        String name,

        @JsonPropertyDescription("Whether the node is currently eligible to hold the virtual IP.") @Nullable
        Boolean eligible,

        @JsonPropertyDescription("The reasons why the node is not eligible, such as Drained.")
        List<String> reasons,

        @JsonPropertyDescription("The MAC address that replied when this node last probed the virtual IP.") @Nullable
        String seenMac) {
    /** Reasons that are null are none. */
    public NodeStatus {
        reasons = reasons == null ? List.of() : List.copyOf(reasons);
    }
}
