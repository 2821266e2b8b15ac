package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The voters of the agents' cluster, which is the same for all virtual IPs. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record QuorumStatus(
        @JsonPropertyDescription("How many more nodes may fail while virtual IPs are still served.") @Nullable
        Integer survivesFailures,

        @JsonPropertyDescription("The nodes that vote.") List<String> voters,

        @JsonPropertyDescription("The members that do not vote; at most 100 are listed.")
        List<String> spares) {
    /** Lists that are null are empty. */
    public QuorumStatus {
        voters = voters == null ? List.of() : List.copyOf(voters);
        spares = spares == null ? List.of() : List.copyOf(spares);
    }
}
