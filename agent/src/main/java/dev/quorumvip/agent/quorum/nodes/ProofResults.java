package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Proof;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The results of several nodes' rehearsals.
 *
 * @param missing the nodes that have yet to report
 * @param withoutLog the voters whose log has stopped following
 */
public record ProofResults(Map<NodeId, Proof> reported, Set<NodeId> missing, Set<NodeId> withoutLog) {
    public boolean cannotWrite(NodeId node) {
        return of(node).filter(proof -> !proof.disk().isWritable()).isPresent();
    }

    public boolean cannotGate(NodeId node) {
        return of(node).filter(proof -> !proof.gates()).isPresent();
    }

    /** The voters whose acks come too late to help this node take a VIP over. */
    public List<NodeId> distantFrom(NodeId node) {
        return of(node).map(Proof::distantVoters).orElse(List.of());
    }

    /** The lease duration with which no voter would be too distant from these nodes. */
    public Duration leaseNeeded(Collection<NodeId> nodes) {
        return nodes.stream()
                .flatMap(node -> of(node).stream())
                .map(Proof::leaseNeeded)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /**
     * Whether the vote of this node would come too late for most of the other holders. A spare acknowledges nothing, so its own
     * renewals show its round trips.
     */
    public boolean isDistant(NodeId node, Set<NodeId> holders) {
        int balance = 0;
        for (NodeId holder : holders) {
            balance += of(holder)
                    .flatMap(proof -> proof.roundTripTo(node)
                            .or(() -> of(node).flatMap(own -> own.roundTripTo(holder)))
                            .map(proof::isTooLong))
                    .map(late -> late ? 1 : -1)
                    .orElse(0);
        }
        return balance > 0;
    }

    private Optional<Proof> of(NodeId node) {
        return Optional.ofNullable(reported.get(node));
    }
}
