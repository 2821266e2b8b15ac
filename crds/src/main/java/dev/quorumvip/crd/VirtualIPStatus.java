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

        @JsonPropertyDescription("The revision of the definition that the agents have.") @Nullable
        Long revision,

        @JsonPropertyDescription("The addresses that the agents know.")
        List<String> addresses,

        @JsonPropertyDescription("The addresses in one line, for the column ADDRESS.") @Nullable
        String addressSummary,

        @JsonPropertyDescription(
                "The node that has the virtual IP, confirmed by a quorum. Absent if no node has it, or if nothing confirms where it is.")
        @Nullable
        HolderStatus holder,

        @JsonPropertyDescription("Nodes that could get it now.")
        List<String> eligibleNodes,

        @JsonPropertyDescription("How many times it has been assigned to a node.") @Nullable
        Long transitions,

        @JsonPropertyDescription("The last change of holder.") @Nullable
        TransitionStatus lastTransition,

        @JsonPropertyDescription("What each node reports about itself.")
        List<NodeStatus> nodes,

        @JsonPropertyDescription(
                "The last confirmed holder. Only present while nothing confirms where the virtual IP is now.")
        @Nullable
        LastSeen lastSeen,

        @JsonPropertyDescription(
                "Accepted, Programmed, Ready, QuorumAvailable, HolderHealthy, AddressConflict, FaultTolerant and Healthy.")
        List<Condition> conditions,

        @JsonPropertyDescription("When the virtual IP last moved from one node to another. Absent until it has.")
        @Nullable
        Instant lastFailoverAt,

        @JsonPropertyDescription(
                "Which nodes vote, and how many failures the cluster survives. Absent without a quorum.")
        @Nullable
        QuorumStatus quorum) {
    /** Lists that are null are empty. */
    public VirtualIPStatus {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        eligibleNodes = eligibleNodes == null ? List.of() : List.copyOf(eligibleNodes);
        nodes = nodes == null ? List.of() : List.copyOf(nodes);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }

    /** With only the fields of 0.2.0. */
    public VirtualIPStatus withoutNewerFields() {
        return new VirtualIPStatus(
                observedGeneration,
                revision,
                addresses,
                addressSummary,
                holder,
                eligibleNodes,
                transitions,
                lastTransition,
                nodes,
                lastSeen,
                conditions,
                null,
                null);
    }
}
