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
        @JsonPropertyDescription("The number of further node failures that the cluster can survive.") @Nullable
        Integer survivesFailures,

        @JsonPropertyDescription("The names of the voting members.")
        List<String> voters,

        @JsonPropertyDescription("The names of the non-voting members. At most 100 are listed.")
        List<String> spares) {
    /** Lists that are null are empty. */
    public QuorumStatus {
        voters = voters == null ? List.of() : List.copyOf(voters);
        spares = spares == null ? List.of() : List.copyOf(spares);
    }
}
