package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the next voter to add or to remove.
 *
 * <p>The number of voters is kept odd, up to {@link VoterRules#most}: an even number needs as large a majority as the
 * next odd number, and survives no more failures than the one below. So a single voter becomes three only when two more
 * members are there. A lost voter is replaced by first adding another member; but a voter that is dead and leaving is
 * removed first. New voters are taken from the zone with the fewest voters, and surplus ones are removed from the zone
 * with the most. No change is made after which the live voters would be no majority.
 */
public final class VoterPlanner {
    private VoterPlanner() {}

    /** Adds or removes one voter. */
    public sealed interface Change {
        NodeId node();

        record Add(NodeId node) implements Change {}

        record Remove(NodeId node) implements Change {}
    }

    /**
     * The next change towards the intended voters; empty if none can or need be made now.
     *
     * @param live members whose renewals the leader has seen just now
     * @param lost members that have been silent for so long that others may replace them
     * @param leader the node that leads; it is the last to be removed
     * @param preferred members to prefer as new voters, because they are already prepared for it
     * @param rules how many members, and which, become voters
     */
    public static Optional<Change> next(
            ClusterState state,
            Set<NodeId> live,
            Set<NodeId> lost,
            NodeId leader,
            Set<NodeId> preferred,
            VoterRules rules) {
        if (state.voters().isEmpty() || state.settling().isPresent()) {
            return Optional.empty();
        }
        VoterSet voters = state.voters().get();
        Zones zones = new Zones(state, rules, voters.members().keySet());
        List<NodeId> spares = state.members().values().stream()
                .filter(m -> !m.leaving() && live.contains(m.id()) && !voters.contains(m.id()))
                .map(Member::id)
                .sorted(Comparator.<NodeId, Boolean>comparing(n -> !preferred.contains(n))
                        .thenComparing(zones.fewestFirst()))
                .toList();
        List<NodeId> unwanted = unwanted(state, voters, live, lost, leader);
        int size = voters.members().size();
        Optional<Change> change;
        if (size > rules.most()) {
            // There are too many voters: the limit was lowered, or a lost voter has already been replaced.
            change = firstSafeRemoval(unwanted.isEmpty() ? dispensable(voters, leader, zones) : unwanted, voters, live);
        } else if (size % 2 == 0) {
            if (!unwanted.isEmpty()) {
                change = firstSafeRemoval(unwanted, voters, live);
            } else if (!spares.isEmpty() && size < rules.most()) {
                change = Optional.of(new Change.Add(spares.getFirst()));
            } else {
                change = firstSafeRemoval(dispensable(voters, leader, zones), voters, live);
            }
        } else if (!unwanted.isEmpty()) {
            // If the dead voter stayed in the larger set, no other voter could fail, not even the new one.
            change = firstSafeRemoval(gone(state, unwanted, live), voters, live)
                    .or(() -> spares.isEmpty()
                            ? firstSafeRemoval(leaving(state, unwanted), voters, live)
                            : Optional.of(new Change.Add(spares.getFirst())));
        } else {
            change = spares.size() >= 2 && size + 2 <= rules.most()
                    ? Optional.of(new Change.Add(spares.getFirst()))
                    : Optional.empty();
        }
        return change.filter(c -> keepsLivingMajority(c, voters, live));
    }

    /** Voters to remove, because they are leaving or lost. Dead ones come first, and the leader last. */
    private static List<NodeId> unwanted(
            ClusterState state, VoterSet voters, Set<NodeId> live, Set<NodeId> lost, NodeId leader) {
        return voters.members().keySet().stream()
                .filter(v -> lost.contains(v) || isLeaving(state, v))
                .sorted(Comparator.<NodeId, Boolean>comparing(live::contains)
                        .thenComparing(leader::equals)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static List<NodeId> leaving(ClusterState state, List<NodeId> unwanted) {
        boolean oneLeaves = unwanted.stream().anyMatch(v -> isLeaving(state, v));
        // A lost voter may still return. So it is removed only if another voter is leaving, and then before that one.
        return oneLeaves ? unwanted : List.of();
    }

    private static List<NodeId> gone(ClusterState state, List<NodeId> unwanted, Set<NodeId> live) {
        return unwanted.stream()
                .filter(v -> isLeaving(state, v) && !live.contains(v))
                .toList();
    }

    /** Whether the node is leaving, or is no member any more. */
    static boolean isLeaving(ClusterState state, NodeId node) {
        return state.member(node).map(Member::leaving).orElse(true);
    }

    private static List<NodeId> dispensable(VoterSet voters, NodeId leader, Zones zones) {
        return voters.members().keySet().stream()
                .filter(v -> !v.equals(leader))
                .sorted(zones.mostFirst())
                .toList();
    }

    private static Optional<Change> firstSafeRemoval(List<NodeId> candidates, VoterSet voters, Set<NodeId> live) {
        return candidates.stream()
                .<Change>map(Change.Remove::new)
                .filter(c -> keepsLivingMajority(c, voters, live))
                .findFirst();
    }

    private static boolean keepsLivingMajority(Change change, VoterSet voters, Set<NodeId> live) {
        long size = voters.members().size();
        long living = voters.members().keySet().stream().filter(live::contains).count();
        boolean isLive = live.contains(change.node());
        return switch (change) {
            case Change.Add add -> living + (isLive ? 1 : 0) >= (size + 1) / 2 + 1;
            case Change.Remove remove -> size > 1 && living - (isLive ? 1 : 0) >= (size - 1) / 2 + 1;
        };
    }
}
