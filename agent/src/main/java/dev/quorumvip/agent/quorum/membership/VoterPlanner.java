package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.api.MemberLabels;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the next voter to add or to remove.
 *
 * <p>The number of voters is kept odd, up to {@link VoterRules#most}: an even number needs as large a majority as the next odd
 * number, and survives no more failures than the one below. So a single voter becomes three only when two more members are
 * available. A lost voter is replaced by first adding another member; but a voter that is dead and leaving is removed first. New
 * voters are taken from the zone with the fewest voters, and surplus ones are removed from the zone with the most. No change is
 * made after which the live voters would not be a majority.
 *
 * <p>A voter that is {@linkplain Availability#departing departing} is replaced by a spare that stays. Without one, it keeps its
 * vote, so that any majority of the voters serves after a shutdown. The set shrinks only for a drained voter that stops when the
 * quorum would otherwise end, and only until the voters that still run are a majority.
 *
 * <p>A voter that is {@linkplain Availability#avoided avoided} is replaced by a spare that is neither departing nor avoided.
 * Without one, it keeps its vote. A single voter gives its vote to the member that {@link OnlyVote} names.
 *
 * <p>With a {@linkplain ControlPlaneVotes control plane}, only its members vote, and a drain never shrinks the set.
 */
public final class VoterPlanner {
    private final ClusterState state;
    private final VoterSet voters;
    private final Availability nodes;
    private final NodeId leader;
    private final VoterRules rules;
    private final Zones zones;
    private final Set<NodeId> departing;

    /** The members that no majority can count on. */
    private final Set<NodeId> goingDown;

    /** Sorted by preference, best first. */
    private final List<NodeId> spares;

    /** Adds or removes one voter. */
    public sealed interface Change {
        NodeId node();

        record Add(NodeId node) implements Change {}

        record Remove(NodeId node) implements Change {}
    }

    /**
     * The next change towards the intended voters; empty if none can or need be made now.
     *
     * @param leader the node that leads; it is the last to be removed
     * @param preferred members to prefer as new voters, because they are already prepared for it
     * @param rules how many members, and which, become voters
     */
    public static Optional<Change> next(
            ClusterState state, Availability nodes, NodeId leader, Set<NodeId> preferred, VoterRules rules) {
        if (state.voters().isEmpty() || state.settling().isPresent()) {
            return Optional.empty();
        }
        VoterPlanner planner = new VoterPlanner(state, nodes, leader, preferred, rules);
        return planner.towardsControlPlane()
                .filter(planner::keepsLivingMajority)
                .or(planner::change)
                .filter(planner::keepsLivingMajority);
    }

    private VoterPlanner(
            ClusterState state, Availability nodes, NodeId leader, Set<NodeId> preferred, VoterRules rules) {
        this.state = state;
        this.voters = state.voters().orElseThrow();
        this.nodes = nodes;
        this.leader = leader;
        this.rules = rules;
        this.zones = new Zones(state, rules, voters.members().keySet());
        this.departing = nodes.departing(state);
        this.goingDown = new HashSet<>(departing);
        if (!rules.drainOnStop()) {
            goingDown.retainAll(nodes.stopping());
        }
        this.spares = nodes.spares(state).stream()
                .sorted(nodes.fittestFirst(state)
                        .thenComparing(n -> !preferred.contains(n))
                        .thenComparing(zones.fewestFirst()))
                .toList();
    }

    /** Moves a vote off a member outside the control plane. A silent control plane member keeps its vote. */
    private Optional<Change> towardsControlPlane() {
        List<NodeId> outside = inOrderOfRemoval(
                voters().filter(ControlPlaneVotes.allowed(state).negate()));
        if (outside.isEmpty()) {
            return Optional.empty();
        }
        if (!spares.isEmpty() && voters.members().size() <= rules.most()) {
            return addSpare();
        }
        boolean controlPlaneVotes =
                voters().anyMatch(v -> !outside.contains(v) && nodes.live().contains(v));
        return controlPlaneVotes ? firstSafeRemoval(outside) : Optional.empty();
    }

    private Optional<Change> change() {
        List<NodeId> unwanted =
                inOrderOfRemoval(voters().filter(v -> nodes.lost().contains(v) || isLeaving(state, v)));
        int size = voters.members().size();
        if (size > rules.most()) {
            // There are too many voters: the limit was lowered, or a voter has already been replaced.
            return firstSafeRemoval(unwanted.isEmpty() ? dispensable() : unwanted);
        }
        if (size % 2 == 0) {
            if (!unwanted.isEmpty()) {
                return firstSafeRemoval(unwanted);
            }
            return canGrowBy(1) ? addSpare() : firstSafeRemoval(dispensable());
        }
        if (mayShrink() && spares.stream().noneMatch(this::stays) && !runningAreMajorityWith(List.of())) {
            return firstSafeRemoval(dispensable());
        }
        if (!unwanted.isEmpty()) {
            // If the dead voter stayed in the larger set, no other voter could fail, not even the new one.
            return firstSafeRemoval(gone(unwanted))
                    .or(() -> spares.isEmpty() ? firstSafeRemoval(leaving(unwanted)) : addSpare());
        }
        boolean replaces = hasDepartingVoter() && spares.stream().anyMatch(this::stays);
        if (replaces || canGrowBy(2)) {
            return addSpare();
        }
        if (size == 1) {
            return nodes.onlyVoter().filter(spares::contains).map(Change.Add::new);
        }
        return hasAvoidedVoter() && spares.stream().anyMatch(this::isFit) ? addSpare() : Optional.empty();
    }

    private Stream<NodeId> voters() {
        return voters.members().keySet().stream();
    }

    private boolean stays(NodeId node) {
        return nodes.live().contains(node) && !departing.contains(node) && !isLeaving(state, node);
    }

    private boolean hasDepartingVoter() {
        return voters().anyMatch(v -> departing.contains(v) && nodes.live().contains(v));
    }

    private boolean isFit(NodeId node) {
        return stays(node) && !nodes.avoided().contains(node);
    }

    private boolean hasAvoidedVoter() {
        return voters().anyMatch(v -> stays(v) && !isFit(v));
    }

    private boolean keepsRunning(NodeId node) {
        return nodes.live().contains(node) && !goingDown.contains(node) && !isLeaving(state, node);
    }

    private boolean mayShrink() {
        return !ControlPlaneVotes.apply(state)
                && voters().filter(v -> goingDown.contains(v) && nodes.live().contains(v))
                        .anyMatch(v -> rules.drainOnStop() || (nodes.drained().contains(v) && !onlyShutsDown(v)));
    }

    private boolean onlyShutsDown(NodeId node) {
        return state.member(node)
                .map(member -> member.labels().get(MemberLabels.DRAINED_WITH_NODE))
                .filter(MemberLabels.SHUTDOWN::equals)
                .isPresent();
    }

    private boolean runningAreMajorityWith(List<NodeId> added) {
        long running = Stream.concat(voters(), added.stream())
                .filter(this::keepsRunning)
                .count();
        return running > (voters.members().size() + added.size()) / 2;
    }

    private boolean canGrowBy(int more) {
        return spares.size() >= more
                && voters.members().size() + more <= rules.most()
                && runningAreMajorityWith(spares.subList(0, more));
    }

    private Optional<Change> addSpare() {
        return Optional.of(new Change.Add(spares.getFirst()));
    }

    /** Sorts dead voters first, and the leader last. */
    private List<NodeId> inOrderOfRemoval(Stream<NodeId> some) {
        return some.sorted(Comparator.<NodeId, Boolean>comparing(nodes.live()::contains)
                        .thenComparing(leader::equals)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private List<NodeId> leaving(List<NodeId> unwanted) {
        boolean oneLeaves = unwanted.stream().anyMatch(v -> isLeaving(state, v));
        // A lost voter may still return. So it is removed only if another voter is leaving, and then before that one.
        return oneLeaves ? unwanted : List.of();
    }

    private List<NodeId> gone(List<NodeId> unwanted) {
        return unwanted.stream()
                .filter(v -> isLeaving(state, v) && !nodes.live().contains(v))
                .toList();
    }

    /** Whether the node is leaving, or is no longer a member. */
    static boolean isLeaving(ClusterState state, NodeId node) {
        return state.member(node).map(Member::leaving).orElse(true);
    }

    private List<NodeId> dispensable() {
        if (hasDepartingVoter()) {
            return inOrderOfRemoval(voters().filter(v -> !stays(v))).stream()
                    .sorted(Comparator.comparing(this::keepsRunning))
                    .toList();
        }
        boolean two = voters.members().size() == 2;
        if (!two && hasAvoidedVoter()) {
            return inOrderOfRemoval(voters().filter(v -> !isFit(v)));
        }
        NodeId kept = nodes.onlyVoter().filter(v -> two && voters.contains(v)).orElse(leader);
        return voters().filter(v -> !v.equals(kept)).sorted(zones.mostFirst()).toList();
    }

    private Optional<Change> firstSafeRemoval(List<NodeId> candidates) {
        return candidates.stream()
                .<Change>map(Change.Remove::new)
                .filter(this::keepsLivingMajority)
                .findFirst();
    }

    private boolean keepsLivingMajority(Change change) {
        long size = voters.members().size();
        long living = voters().filter(nodes.live()::contains).count();
        boolean isLive = nodes.live().contains(change.node());
        return switch (change) {
            case Change.Add add -> living + (isLive ? 1 : 0) >= (size + 1) / 2 + 1;
            case Change.Remove remove -> size > 1 && living - (isLive ? 1 : 0) >= (size - 1) / 2 + 1;
        };
    }
}
