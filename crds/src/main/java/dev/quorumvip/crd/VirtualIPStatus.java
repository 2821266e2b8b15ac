package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is known of a virtual IP. What nothing confirms is left out, never repeated from earlier. */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VirtualIPStatus(
        @JsonPropertyDescription("The metadata.generation that this status describes.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription("The revision of the virtual IP's definition that the agents currently use.") @Nullable
        Long revision,

        @JsonPropertyDescription("The addresses in the definition that the agents currently use.")
        List<String> addresses,

        @JsonPropertyDescription("The addresses as one line of text, for the ADDRESS column of kubectl get.") @Nullable
        String addressSummary,

        @JsonPropertyDescription(
                "The node that holds the virtual IP, as confirmed by a quorum. Absent if there is no holder or the holder cannot be confirmed.")
        @Nullable
        HolderStatus holder,

        @JsonPropertyDescription("The nodes that are currently eligible to hold the virtual IP.")
        List<String> eligibleNodes,

        @JsonPropertyDescription("The number of times that the virtual IP has been assigned to a node.") @Nullable
        Long transitions,

        @JsonPropertyDescription("The most recent change of holder.") @Nullable
        TransitionStatus lastTransition,

        @JsonPropertyDescription("Each node's eligibility to hold the virtual IP.")
        List<NodeStatus> nodes,

        @JsonPropertyDescription(
                "The last confirmed holder. Present only while the current holder cannot be confirmed.")
        @Nullable
        LastSeen lastSeen,

        @JsonPropertyDescription(
                "The conditions of the virtual IP: Accepted, Programmed, Ready, QuorumAvailable, HolderHealthy, AddressConflict, FaultTolerant and Healthy.")
        List<Condition> conditions,

        @JsonPropertyDescription(
                "The time when the virtual IP last moved from one node to another. Absent if the virtual IP has never moved.")
        @Nullable
        Instant lastFailoverAt,

        @JsonPropertyDescription(
                "The voting members, and the number of failures that the cluster can survive. Absent while there is no quorum.")
        @Nullable
        QuorumStatus quorum) {
    /** Lists that are null are empty. */
    public VirtualIPStatus {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        eligibleNodes = eligibleNodes == null ? List.of() : List.copyOf(eligibleNodes);
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }
}
