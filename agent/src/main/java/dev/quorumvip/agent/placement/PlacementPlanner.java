package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.api.Obstacle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Chooses holders for VIPs that have none, and revokes VIPs from holders that should not have them. If such a VIP has to stay,
 * the planner records why.
 *
 * <p>A candidate is a member that no obstacle excludes ({@link Eligibility}). Candidates are preferred in this order: those that
 * are not cut off from the VIP's segment; the node that a user requested; those whose provider program is working; those that
 * neither lose many datagrams nor have lost the VIP several times recently; those with the fewest VIPs of its {@linkplain
 * AntiAffinity group}; the former holder, which avoids a move, unless it is
 * about to stop or had too many VIPs; the highest priority (if the VIP preempts, this comes before the former holder); the fewest
 * VIPs; after a stop or a drain, the agent that started last, because a rolling upgrade is least likely to restart it next; those
 * that do not lead, so that the failure of one machine does not also cause an election; the lowest id, so that every leader makes
 * the same choice.
 */
public final class PlacementPlanner {
    /** A drained node's VIPs move one at a time, so that at most one is without a holder at any time. */
    private static final int DRAINED_TOGETHER = 1;

    /**
     * VIPs are moved for balance or separation only to a node that has been available for this long, because one that has just
     * returned may fail again.
     */
    static final Duration SETTLED_IN = Duration.ofSeconds(10);

    /**
     * How long a new definition waits for a better node that has not reported yet. Nodes learn of it and finish their checks at
     * different times, and a VIP without preemption stays where it is first placed.
     */
    static final Duration FIRST_REPORTS = Duration.ofSeconds(2);

    private static final Set<Obstacle> NOT_KNOWN_YET = Set.of(Obstacle.UNREPORTED, Obstacle.UNCHECKED);

    private final ClusterState state;
    private final Eligibility eligibility;
    private final NodeId leader;
    private final long wallMillis;
    private final Map<NodeId, Long> load = new TreeMap<>();
    private final List<Command> commands = new ArrayList<>();
    private final AntiAffinity groups;
    private int draining;
    private int rebalancing;
    private boolean uneven;

    private PlacementPlanner(ClusterState state, Eligibility eligibility, NodeId leader, long wallMillis) {
        this.state = state;
        this.eligibility = eligibility;
        this.leader = leader;
        this.wallMillis = wallMillis;
        this.groups = new AntiAffinity(state.vips().values(), eligibility::arrived);
    }

    /**
     * Returns the commands to propose; empty if there is nothing to change.
     *
     * @param wallMillis wall-clock time, which assignments contain for display only
     */
    public static List<Command> plan(ClusterState state, Eligibility eligibility, NodeId leader, long wallMillis) {
        return new PlacementPlanner(state, eligibility, leader, wallMillis).plan();
    }

    private List<Command> plan() {
        // This comes before the assignments, which the log checks against the claimants.
        state.vips().values().stream()
                .filter(vip -> !vip.deleted() && vip.definition().roleCheck().isPresent())
                .forEach(vip -> new RoleClaims(state, vip, eligibility).update().ifPresent(commands::add));
        if (state.rebalancing() == 0
                && !groups.isAnyShared()
                && state.vips().values().stream().allMatch(this::stays)) {
            return commands;
        }
        for (Member member : state.members().values()) {
            if (eligibility.obstacles(member).isEmpty()) {
                load.put(member.id(), 0L);
            }
        }
        for (Vip vip : state.vips().values()) {
            vip.holder().ifPresent(holder -> load.computeIfPresent(holder, (node, count) -> count + 1));
            draining += isLeavingBecause(vip, TransitionReason.DRAINED) ? 1 : 0;
        }
        for (Vip vip : state.vips().values()) {
            rebalancing += isOnTheMove(vip) ? 1 : 0;
            if (isLeavingBecause(vip, TransitionReason.REBALANCED)) {
                expectElsewhere(vip);
            }
        }
        // This comes first, because rebalancing below depends on how many VIPs each node will have.
        for (Vip vip : state.vips().values()) {
            if (vip.assignment().isEmpty()
                    && !vip.deleted()
                    && !vip.definition().paused()) {
                assign(vip);
            }
        }
        groups.plan(load.keySet(), this::separatingMoves);
        for (Vip vip : state.vips().values()) {
            vip.assignment().ifPresent(assignment -> keepOrRevoke(vip, assignment));
        }
        groups.toSeparate().forEach(vip -> revoke(vip, TransitionReason.SEPARATED));
        if (state.rebalancing() > 0 && !uneven && rebalancing == 0) {
            commands.add(new Command.Rebalance(0));
        }
        return commands;
    }

    /** Whether the VIP stays with its current holder. In an idle cluster all VIPs do, so one pass over them is enough. */
    private boolean stays(Vip vip) {
        Optional<NodeId> node = vip.holder();
        Optional<Member> holder = node.isPresent() ? state.member(node.get()) : Optional.empty();
        return holder.isPresent()
                && isContent(vip, holder.get())
                && eligibility.loweredBy(node.get(), vip) == 0
                && vip.assignment().orElseThrow().stay().isEmpty();
    }

    /** Counts a moving VIP towards its expected next holder. Otherwise more VIPs than necessary would be moved. */
    private void expectElsewhere(Vip vip) {
        NodeId holder = vip.holder().orElseThrow();
        candidates(vip).stream()
                .filter(node -> !node.equals(holder))
                .min(Comparator.comparing(this::load))
                .ifPresent(node -> {
                    load.computeIfPresent(holder, (former, count) -> count - 1);
                    load.merge(node, 1L, Long::sum);
                });
    }

    private static boolean isLeavingBecause(Vip vip, TransitionReason reason) {
        return vip.assignment()
                .flatMap(Assignment::revokedBecause)
                .filter(reason::equals)
                .isPresent();
    }

    /** Whether the VIP is moving: it was revoked, has no holder yet, or is not on the new holder's interface yet. */
    private boolean isOnTheMove(Vip vip) {
        Optional<Assignment> assignment = vip.assignment();
        if (assignment.isEmpty()) {
            boolean moved = vip.unassignedBecause()
                    .filter(TransitionReason.REBALANCED::equals)
                    .isPresent();
            return moved
                    && !vip.deleted()
                    && !vip.definition().paused()
                    && !candidates(vip).isEmpty();
        }
        if (assignment.get().revoked()) {
            return isLeavingBecause(vip, TransitionReason.REBALANCED);
        }
        boolean moved = vip.lastTransition()
                .filter(last -> last.reason() == TransitionReason.REBALANCED)
                .isPresent();
        return moved && !eligibility.arrived(vip);
    }

    private void keepOrRevoke(Vip vip, Assignment assignment) {
        Optional<Member> holder = state.member(assignment.session().node());
        if (assignment.revoked() || holder.isEmpty()) {
            return;
        }
        Optional<TransitionReason> reason = reasonToLeave(vip, holder.get());
        if (reason.isPresent()) {
            revoke(vip, reason.get());
        } else {
            Optional<Stay> stay = reasonToStay(vip, holder.get());
            if (!stay.equals(assignment.stay())) {
                commands.add(new Command.RecordStay(vip.name(), assignment.grant(), stay));
            }
        }
    }

    private void revoke(Vip vip, TransitionReason reason) {
        commands.add(
                new Command.Revoke(vip.name(), vip.assignment().orElseThrow().grant(), reason));
        groups.moves(vip);
    }

    private List<AntiAffinity.Move> separatingMoves(Vip vip) {
        return vip.holder().flatMap(state::member).stream()
                .flatMap(holder -> successors(vip, holder).stream()
                        .filter(node -> isReliable(node, vip) && !isDoubtful(node, vip) && isSettled(node, vip))
                        .map(node ->
                                new AntiAffinity.Move(vip, node, priority(vip, node) - priority(vip, holder.id()))))
                .toList();
    }

    private boolean isSettled(NodeId node, Vip vip) {
        return eligibility.eligibleFor(node, vip).compareTo(SETTLED_IN) >= 0;
    }

    /** Leaves only the nodes on which the VIP would meet no more VIPs of its group than it does on its holder. */
    private SortedSet<NodeId> keepingApart(Vip vip, Member holder, SortedSet<NodeId> nodes) {
        nodes.removeIf(node -> groups.peers(vip, node) > groups.peers(vip, holder.id()));
        return nodes;
    }

    /** Why a VIP that is not revoked stays; empty if its holder has no problem. */
    private Optional<Stay> reasonToStay(Vip vip, Member holder) {
        boolean paused = vip.definition().paused();
        Optional<TransitionReason> problem = problem(vip, holder);
        if (problem.isPresent()) {
            boolean awaitsItsTurn = !paused
                    && problem.get() == TransitionReason.DRAINED
                    && !successors(vip, holder).isEmpty();
            return awaitsItsTurn
                    ? Optional.empty()
                    : Optional.of(new Stay(problem.get(), paused ? Stay.Reason.PAUSED : Stay.Reason.NO_SUCCESSOR));
        }
        return eligibility.loweredBy(holder.id(), vip) == 0
                ? Optional.empty()
                : Optional.of(new Stay(
                        TransitionReason.UNHEALTHY, paused ? Stay.Reason.PAUSED : whyNotPreempted(vip, holder)));
    }

    private Optional<TransitionReason> problem(Vip vip, Member holder) {
        Optional<TransitionReason> failure = failure(holder.id(), vip);
        if (failure.isPresent()) {
            return failure;
        } else if (reach(holder.id(), vip) == SegmentState.CUT_OFF) {
            return Optional.of(TransitionReason.INTERFACE_LOST);
        } else if (!isAllowed(vip, holder)) {
            return Optional.of(TransitionReason.NOT_SELECTED);
        } else if (holder.drained()) {
            return Optional.of(TransitionReason.DRAINED);
        }
        return vip.target().map(node -> TransitionReason.MOVED);
    }

    private Stay.Reason whyNotPreempted(Vip vip, Member holder) {
        SortedSet<NodeId> others = keepingApart(vip, holder, successors(vip, holder));
        if (others.isEmpty()) {
            return Stay.Reason.NO_SUCCESSOR;
        } else if (others.stream().noneMatch(node -> priority(vip, node) > priority(vip, holder.id()))) {
            return Stay.Reason.NO_HIGHER_PRIORITY;
        }
        return vip.definition().preemption() instanceof Preemption.Never
                ? Stay.Reason.NO_PREEMPTION
                : Stay.Reason.PREEMPTION_DELAYED;
    }

    /**
     * The candidates to which a VIP could move from its holder. A node whose provider program is failing qualifies only if the
     * holder has failed.
     */
    private SortedSet<NodeId> successors(Vip vip, Member holder) {
        boolean failed = failure(holder.id(), vip).isPresent();
        SortedSet<NodeId> others = failed ? candidatesOrDrained(vip) : candidates(vip);
        others.removeIf(node -> node.equals(holder.id())
                || reach(node, vip) == SegmentState.CUT_OFF
                || (!failed && isDoubtful(node, vip)));
        return others;
    }

    private Optional<TransitionReason> reasonToLeave(Vip vip, Member holder) {
        if (holder.leaving()) {
            return Optional.of(TransitionReason.MEMBER_LEAVING);
        }
        if (vip.definition().paused() || isContent(vip, holder)) {
            return Optional.empty();
        }
        SortedSet<NodeId> others = successors(vip, holder);
        if (vip.target().filter(node -> others.contains(node)).isPresent()) {
            return Optional.of(TransitionReason.MOVED);
        }
        if (!isAllowed(vip, holder)) {
            return Optional.of(TransitionReason.NOT_SELECTED);
        }
        Optional<TransitionReason> failure = failure(holder.id(), vip);
        if (failure.isPresent()) {
            boolean stays = others.isEmpty() && vip.definition().ifNoneHealthy() == NoneHealthyPolicy.STAY;
            return stays ? Optional.empty() : failure;
        }
        if (others.isEmpty()) {
            return Optional.empty();
        }
        if (reach(holder.id(), vip) == SegmentState.CUT_OFF
                && others.stream().anyMatch(node -> isConnected(node, vip))) {
            return Optional.of(TransitionReason.INTERFACE_LOST);
        }
        if (reports(holder.id(), vip, Obstacle.UNITS_NOT_LISTED)) {
            return Optional.of(TransitionReason.UNITS_NOT_LISTED);
        }
        if (isDoubtful(holder.id(), vip) && others.stream().anyMatch(node -> isReliable(node, vip))) {
            return Optional.of(TransitionReason.ADVERTISE_FAILED);
        }
        if (holder.drained()) {
            return draining++ < DRAINED_TOGETHER ? Optional.of(TransitionReason.DRAINED) : Optional.empty();
        }
        if (eligibility.isLossy(holder.id()) && others.stream().anyMatch(node -> isReliable(node, vip))) {
            return Optional.of(TransitionReason.INTERFACE_LOST);
        }
        SortedSet<NodeId> apart = keepingApart(vip, holder, others);
        if (groups.isAtRest(vip) && isPreempted(vip, holder, apart)) {
            // A node that fails health checks must back off longer each time, regardless of why the VIP moves.
            boolean failed = eligibility.loweredBy(holder.id(), vip) > 0;
            return Optional.of(failed ? TransitionReason.UNHEALTHY : TransitionReason.PREEMPTED);
        }
        return isTooMany(vip, holder, apart) ? Optional.of(TransitionReason.REBALANCED) : Optional.empty();
    }

    /** Whether the holder keeps the VIP regardless of other candidates. This is the common case, and avoids evaluating them. */
    private boolean isContent(Vip vip, Member holder) {
        return vip.target().isEmpty()
                && !holder.leaving()
                && !holder.drained()
                && !eligibility.isLossy(holder.id())
                && reach(holder.id(), vip) != SegmentState.CUT_OFF
                && state.rebalancing() == 0
                && state.keptEven() == 0
                && vip.definition().preemption() instanceof Preemption.Never
                && isAllowed(vip, holder)
                && !isDoubtful(holder.id(), vip)
                && failure(holder.id(), vip).isEmpty();
    }

    private boolean isPreempted(Vip vip, Member holder, SortedSet<NodeId> others) {
        return others.stream()
                .filter(node -> priority(vip, node) > priority(vip, holder.id()))
                .filter(node -> isReliable(node, vip))
                .anyMatch(node -> switch (vip.definition().preemption()) {
                    case Preemption.Never never -> false;
                    case Preemption.Always always -> true;
                    case Preemption.After(var delay) ->
                        eligibility.eligibleFor(node, vip).compareTo(delay) >= 0;
                });
    }

    /** Whether another candidate has at least two fewer VIPs, and the VIP may move now. */
    private boolean isTooMany(Vip vip, Member holder, SortedSet<NodeId> others) {
        int together = Math.max(state.rebalancing(), state.keptEven());
        if (together == 0) {
            return false;
        }
        Optional<NodeId> fewest = others.stream()
                .filter(node -> priority(vip, node) >= priority(vip, holder.id()))
                .filter(node -> isReliable(node, vip))
                .filter(node -> state.rebalancing() > 0 || isSettled(node, vip))
                .min(Comparator.comparing(this::load));
        if (fewest.isEmpty() || load(holder.id()) - load(fewest.get()) < 2) {
            return false;
        }
        uneven = true;
        if (rebalancing >= together || !groups.isAtRest(vip)) {
            return false;
        }
        rebalancing++;
        load.merge(holder.id(), -1L, Long::sum);
        load.merge(fewest.get(), 1L, Long::sum);
        return true;
    }

    private void assign(Vip vip) {
        Optional<NodeId> former = vip.lastHolder();
        boolean takenAway = vip.unassignedBecause()
                .filter(r -> r == TransitionReason.NODE_STOPPING
                        || r == TransitionReason.REBALANCED
                        || r == TransitionReason.SEPARATED)
                .isPresent();
        Comparator<NodeId> askedFor =
                first(node -> vip.target().filter(node::equals).isPresent());
        // The former holder may have become ineligible without the leader knowing yet.
        Comparator<NodeId> notTakenAway =
                first(node -> !(takenAway && former.filter(node::equals).isPresent()));
        Comparator<NodeId> notCutOff = first(node -> reach(node, vip) != SegmentState.CUT_OFF);
        // Nodes start monitoring a new definition's segment at different times, so do not penalize the last one.
        boolean redefined = reason(vip) == TransitionReason.VIP_CHANGED;
        Comparator<NodeId> connected = first(node -> former.isEmpty() || redefined || isConnected(node, vip));
        Comparator<NodeId> trusted = first(node -> isTrusted(node, vip));
        Comparator<NodeId> hadIt = first(node -> former.filter(node::equals).isPresent());
        Comparator<NodeId> preferred = Comparator.comparing(node -> -priority(vip, node));
        boolean maintained = vip.unassignedBecause()
                .filter(r -> r == TransitionReason.NODE_STOPPING || r == TransitionReason.DRAINED)
                .isPresent();
        Comparator<NodeId> youngest =
                Comparator.comparing(node -> maintained ? eligibility.openFor(session(node)) : Duration.ZERO);
        boolean preempts = !(vip.definition().preemption() instanceof Preemption.Never);
        Comparator<NodeId> order = notCutOff
                .thenComparing(askedFor)
                .thenComparing(notTakenAway)
                .thenComparing(first(node -> !isDoubtful(node, vip)))
                .thenComparing(connected)
                .thenComparing(trusted)
                .thenComparingLong(node -> groups.peers(vip, node))
                .thenComparing(preempts ? preferred.thenComparing(hadIt) : hadIt.thenComparing(preferred))
                .thenComparing(this::load)
                .thenComparing(youngest)
                .thenComparing(first(node -> !node.equals(leader)))
                .thenComparing(Comparator.naturalOrder());
        SortedSet<NodeId> candidates = candidatesOrDrained(vip);
        candidates.stream().min(order).ifPresent(best -> {
            NodeId chosen = load.containsKey(best) && mayWait(vip, best)
                    ? Collections.min(candidates(vip, NOT_KNOWN_YET), order)
                    : best;
            load.computeIfPresent(chosen, (node, count) -> count + 1);
            groups.assigned(vip, chosen);
            if (candidates.contains(chosen)) {
                Optional<NodeId> passedOver = vip.target()
                        .filter(node -> !node.equals(chosen) && state.level().covers(FeatureLevel.SIXTH));
                commands.add(new Command.Assign(vip.name(), session(chosen), reason(vip), wallMillis, passedOver));
            }
        });
    }

    /** Whether the VIP may wait for a better node whose report is missing. A failover never waits. */
    private boolean mayWait(Vip vip, NodeId best) {
        if (vip.lastHolder().isPresent()) {
            return reason(vip) == TransitionReason.VIP_CHANGED && eligibility.isNew(vip);
        }
        return eligibility.isNew(vip) || eligibility.eligibleFor(best, vip).compareTo(FIRST_REPORTS) < 0;
    }

    /** Why a node must release a VIP, according to its own report. A node that loses its interface releases the VIP by itself. */
    private Optional<TransitionReason> failure(NodeId node, Vip vip) {
        if (eligibility.ofRole(node, vip).equals(Optional.of(Obstacle.NO_ROLE))) {
            return Optional.of(TransitionReason.UNHEALTHY);
        }
        return eligibility.reported(node, vip).flatMap(obstacle -> switch (obstacle) {
            case UNHEALTHY, UNITS_UNUSABLE, UNIT_FAILED -> Optional.of(TransitionReason.UNHEALTHY);
            case NO_BGP_SESSION, NO_PROVIDER, SUBNET_ELSEWHERE -> Optional.of(TransitionReason.ADVERTISE_FAILED);
            default -> Optional.empty();
        });
    }

    private SegmentState reach(NodeId node, Vip vip) {
        return eligibility.reach(node, vip);
    }

    /**
     * Whether the node gets answers on the VIP's segments, or no node does and there is no evidence against this one. A leader
     * that has restarted may know only from the log that the VIP had to move off the node.
     */
    private boolean isConnected(NodeId node, Vip vip) {
        return switch (reach(node, vip)) {
            case CONNECTED -> true;
            case UNKNOWN, ISOLATED ->
                vip.lastTransition()
                        .filter(last -> last.reason() == TransitionReason.INTERFACE_LOST
                                && last.from().equals(Optional.of(node)))
                        .isEmpty();
            case UNSURE, CUT_OFF -> false;
        };
    }

    /** Whether a VIP that is currently served may be moved to the node. */
    private boolean isReliable(NodeId node, Vip vip) {
        return isTrusted(node, vip) && isConnected(node, vip) && reach(node, vip) != SegmentState.ISOLATED;
    }

    private boolean isTrusted(NodeId node, Vip vip) {
        return eligibility.isTrusted(node, vip) && !eligibility.isLossy(node);
    }

    private boolean isDoubtful(NodeId node, Vip vip) {
        return reports(node, vip, Obstacle.PROVIDER_FAILING)
                || reports(node, vip, Obstacle.CANNOT_ANNOUNCE)
                || reports(node, vip, Obstacle.UNITS_NOT_LISTED)
                || reports(node, vip, Obstacle.UNANSWERED);
    }

    /** Whether the definition allows this holder. If not, the holder must release the VIP even if no other node can hold it. */
    private boolean isAllowed(Vip vip, Member holder) {
        return vip.definition().selects(holder.name(), holder.labels())
                && !reports(holder.id(), vip, Obstacle.OTHER_TIMING);
    }

    private boolean reports(NodeId node, Vip vip, Obstacle obstacle) {
        return eligibility.reported(node, vip).equals(Optional.of(obstacle));
    }

    /** Sorts the nodes that match the predicate first. */
    private static Comparator<NodeId> first(Predicate<NodeId> holds) {
        return Comparator.comparing(node -> !holds.test(node));
    }

    /** Without a candidate, a control plane's VIP goes to a drained member. The operator needs that VIP to end a drain. */
    private SortedSet<NodeId> candidatesOrDrained(Vip vip) {
        SortedSet<NodeId> candidates = candidates(vip);
        if (candidates.isEmpty() && vip.ofControlPlane()) {
            state.members().values().stream()
                    .filter(Member::ofControlPlane)
                    .filter(member -> eligibility.obstacles(member, vip).stream()
                            .filter(Obstacle::excludes)
                            .allMatch(Obstacle.DRAINED::equals))
                    .forEach(member -> candidates.add(member.id()));
        }
        return candidates;
    }

    private SortedSet<NodeId> candidates(Vip vip) {
        return candidates(vip, Set.of());
    }

    private SortedSet<NodeId> candidates(Vip vip, Set<Obstacle> ignored) {
        SortedSet<NodeId> candidates = new TreeSet<>();
        for (NodeId node : load.keySet()) {
            Set<Obstacle> obstacles = eligibility.obstacles(state.member(node).orElseThrow(), vip);
            if (obstacles.stream().filter(Obstacle::excludes).allMatch(ignored::contains)) {
                candidates.add(node);
            }
        }
        return candidates;
    }

    private long load(NodeId node) {
        return load.getOrDefault(node, 0L);
    }

    private int priority(Vip vip, NodeId node) {
        return state.member(node)
                .map(member -> vip.definition().priorityOf(member.name()) - eligibility.loweredBy(node, vip))
                .orElse(0);
    }

    private SessionId session(NodeId node) {
        return state.member(node).flatMap(Member::session).orElseThrow();
    }

    private static TransitionReason reason(Vip vip) {
        return vip.unassignedBecause().orElse(TransitionReason.FIRST_ASSIGNMENT);
    }
}
