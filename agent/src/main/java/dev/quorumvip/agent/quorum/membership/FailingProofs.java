package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.nodes.ProofResults;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The members that should not vote if another can: they cannot write, get no log, or are too distant from most holders. */
final class FailingProofs {
    /** A voter keeps its vote for this long, so that one stalled write or a short congestion moves nothing. */
    private static final Duration LASTING = Duration.ofSeconds(30);

    private final Map<NodeId, Long> since = new HashMap<>();

    /**
     * Call it regularly.
     *
     * @param holders the members that report that they can hold VIPs
     */
    Set<NodeId> avoided(ClusterState state, ProofResults proofs, Set<NodeId> holders, long now) {
        boolean anyDistant = proofs.reported().keySet().stream()
                .anyMatch(node -> !proofs.distantFrom(node).isEmpty());
        Set<NodeId> failing = state.members().keySet().stream()
                .filter(node -> proofs.cannotWrite(node)
                        || proofs.withoutLog().contains(node)
                        || (anyDistant && proofs.isDistant(node, holders)))
                .collect(Collectors.toSet());
        since.keySet().retainAll(failing);
        failing.forEach(node -> since.putIfAbsent(node, now));
        return failing.stream()
                .filter(node -> !state.isVoter(node) || now - since.getOrDefault(node, now) >= LASTING.toNanos())
                .collect(Collectors.toSet());
    }
}
