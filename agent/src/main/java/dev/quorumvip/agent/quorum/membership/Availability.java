package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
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
 * @param avoided members that should not vote if a spare can vote instead. The voter set never shrinks for them
 * @param onlyVoter the member that should have the vote if there is {@linkplain OnlyVote only one}; empty if any may
 */
public record Availability(
        Set<NodeId> live,
        Set<NodeId> lost,
        Set<NodeId> unfit,
        Set<NodeId> drained,
        Set<NodeId> stopping,
        Set<NodeId> avoided,
        Optional<NodeId> onlyVoter) {

    /** Without a preference among the members that stay. */
    Availability(Set<NodeId> live, Set<NodeId> lost, Set<NodeId> unfit, Set<NodeId> drained, Set<NodeId> stopping) {
        this(live, lost, unfit, drained, stopping, Set.of(), Optional.empty());
    }

    Availability avoiding(Set<NodeId> nodes) {
        return new Availability(live, lost, unfit, drained, stopping, nodes, onlyVoter);
    }

    Availability withOnlyVoter(Optional<NodeId> node) {
        return new Availability(live, lost, unfit, drained, stopping, avoided, node);
    }

    /** Sorts the members that should rather vote first. */
    Comparator<NodeId> fittestFirst(ClusterState state) {
        return Comparator.<NodeId, Boolean>comparing(departing(state)::contains).thenComparing(avoided::contains);
    }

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
