package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which members can vote, now and in the near future.
 *
 * @param live members whose renewals arrive
 * @param lost members that have been silent for so long that others may replace them
 * @param unfit members that must not become voters: they are stopping, or their Raft port cannot be reached
 * @param drained members that may be switched off at any moment
 * @param stopping members whose agents are stopping, if one of them waits for its vote to be moved
 */
public record Availability(
        Set<NodeId> live, Set<NodeId> lost, Set<NodeId> unfit, Set<NodeId> drained, Set<NodeId> stopping) {

    /** The members that are no voters, and may become ones. */
    Set<NodeId> spares(ClusterState state) {
        return live.stream()
                .filter(node -> !unfit.contains(node) && !state.isVoter(node) && !VoterPlanner.isLeaving(state, node))
                .filter(ControlPlaneVotes.allowed(state))
                .collect(Collectors.toSet());
    }

    /** The members whose votes should go to others. A drained member is better than none, and so is a stopping one. */
    Set<NodeId> departing(ClusterState state) {
        Set<NodeId> spares = spares(state);
        List<NodeId> running = live.stream()
                .filter(n -> spares.contains(n) || (state.isVoter(n) && !VoterPlanner.isLeaving(state, n)))
                .filter(n -> !stopping.contains(n))
                .toList();
        if (running.isEmpty()) {
            return Set.of();
        }
        Set<NodeId> departing = new HashSet<>(stopping);
        if (!drained.containsAll(running)) {
            departing.addAll(drained);
        }
        return departing;
    }
}
