package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which nodes have failed to hold which VIPs, so that a VIP does not flap.
 *
 * <p>A node that could not hold a VIP does not get it again during the VIP's lock delay. After that, other nodes are preferred
 * for some time, which doubles with each failure. If a node died or restarted while it held the VIP, other nodes are preferred
 * only from the second occurrence. The history is cleared after a long time without a failure.
 *
 * <p>For some VIPs, a node must hold the VIP to find out whether it can serve it ({@link VipDefinition#isProvenByHolding}), or
 * attach it at a provider. After a failure, the node is excluded for the whole backoff, and does not take the VIP from another
 * node for a long time afterwards. If all nodes fail, they take turns, with increasing backoff.
 *
 * <p>If another machine has a VIP's address, no node gets the VIP for some time, which doubles each time. The VIP is retried
 * immediately if its definition changes or a node reports that the address is free.
 *
 * <p>Every node builds this state from the log, so that a new leader has the same history as its predecessor. Times are readings
 * of the monotonic clock, in nanoseconds.
 */
public final class FailureMemory {
    /** The minimum backoff. Without one, a VIP that no node can hold would move as fast as the log allows. */
    static final Duration SHORTEST = Duration.ofSeconds(1);

    /** The maximum backoff. A user who has fixed the cause should not have to wait longer. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    /** Failures are forgotten after this time without a new one. */
    static final Duration FORGOTTEN = LONGEST.multipliedBy(5);

    private final Map<Pair, Failure> failures = new HashMap<>();
    private final Map<String, Long> seen = new HashMap<>();
    private ClusterState former = ClusterState.unfounded();

    /** Conflicts by VIP, not by node: an address conflict affects every node (docs/adr/0013-conflicts.md). */
    private final Map<String, Meeting> strangers = new HashMap<>();

    /** @param count the number of consecutive conflicts, including this one */
    private record Meeting(DefinitionNumber definition, int count, long atNanos) {}

    /** How reliably a node has held a VIP before. */
    enum Trust {
        FULL,
        /** The node has lost the VIP several times recently. Other nodes are preferred, and it never preempts them. */
        LITTLE,
        /** The node has just failed to hold the VIP. It is excluded, even if there is no other node. */
        NONE
    }

    private record Pair(String vip, NodeId node) {}

    /** @param count the number of consecutive failures, including this one */
    private record Failure(int count, long atNanos, TransitionReason because) {}

    /** Records how assignments have ended since the last call. */
    public void observe(ClusterState state, long nowNanos) {
        failures.values().removeIf(failure -> nowNanos - failure.atNanos > FORGOTTEN.toNanos());
        for (Changed vip : VipChanges.between(former, state)) {
            vip.after().ifPresentOrElse(is -> observe(is, nowNanos), () -> forget(vip.name()));
        }
        former = state;
    }

    private void forget(String vip) {
        seen.remove(vip);
        strangers.remove(vip);
        failures.keySet().removeIf(pair -> pair.vip.equals(vip));
    }

    private void observe(Vip vip, long nowNanos) {
        long ended = endedAssignments(vip);
        Long before = seen.put(vip.name(), ended);
        if (before == null || before >= ended) {
            // Assignments that ended before the first call do not count, because their end time is unknown.
            return;
        }
        ending(vip).filter(FailureMemory::isFailure).ifPresent(ending -> {
            Pair pair = new Pair(vip.name(), ending.node);
            Failure last = failures.get(pair);
            failures.put(pair, new Failure(last == null ? 1 : last.count + 1, nowNanos, ending.because));
            if (ending.because == TransitionReason.ADDRESS_CONFLICT) {
                Meeting met = strangers.get(vip.name());
                int times = met != null && met.definition.equals(vip.number()) ? met.count : 0;
                strangers.put(vip.name(), new Meeting(vip.number(), times + 1, nowNanos));
            }
        });
    }

    /** Clears the VIP's address conflict after a node reports that it has ended, so that the VIP can be assigned immediately. */
    public void addressFree(String vip) {
        strangers.remove(vip);
    }

    /** How much {@code node} can be trusted to hold {@code vip}. */
    Trust trust(NodeId node, Vip vip, long nowNanos) {
        if (endedAssignments(vip) > seen.getOrDefault(vip.name(), 0L)) {
            // The planner may ask about a state that is not applied yet. Assignments that end in it already count.
            boolean failedJustNow = ending(vip)
                    .filter(ending -> ending.because == TransitionReason.ADDRESS_CONFLICT
                            || (ending.node.equals(node) && couldNotHold(ending.because)))
                    .isPresent();
            if (failedJustNow) {
                return Trust.NONE;
            }
        }
        if (strangerWasThere(vip, nowNanos)) {
            return Trust.NONE;
        }
        return failure(node, vip).map(failure -> trust(failure, vip, nowNanos)).orElse(Trust.FULL);
    }

    /** The failure for which {@code node} is currently excluded from {@code vip}; empty if it is not excluded. */
    Optional<TransitionReason> passedOverFor(NodeId node, Vip vip, long nowNanos) {
        return failure(node, vip)
                .filter(failure -> trust(failure, vip, nowNanos) == Trust.NONE)
                .map(Failure::because);
    }

    private Optional<Failure> failure(NodeId node, Vip vip) {
        return Optional.ofNullable(failures.get(new Pair(vip.name(), node)));
    }

    private static Trust trust(Failure failure, Vip vip, long nowNanos) {
        long age = nowNanos - failure.atNanos;
        if (couldNotHold(failure.because) && age < lockDelay(vip).toNanos()) {
            return Trust.NONE;
        }
        boolean rests = age < backOff(failure, vip).toNanos();
        if (failure.because == TransitionReason.ADVERTISE_FAILED
                || (failure.because == TransitionReason.UNHEALTHY
                        && vip.definition().isProvenByHolding())) {
            return rests ? Trust.NONE : Trust.LITTLE;
        }
        return rests ? Trust.LITTLE : Trust.FULL;
    }

    private boolean strangerWasThere(Vip vip, long nowNanos) {
        Meeting met = strangers.get(vip.name());
        return met != null
                && met.definition.equals(vip.number())
                && nowNanos - met.atNanos
                        < new Backoff(lockDelay(vip), LONGEST)
                                .doubled(met.count - 1)
                                .toNanos();
    }

    private static Duration lockDelay(Vip vip) {
        return Collections.max(List.of(vip.definition().lockDelay(), SHORTEST));
    }

    private static Duration backOff(Failure failure, Vip vip) {
        int doublings = couldNotHold(failure.because) ? failure.count - 1 : failure.count - 2;
        if (doublings < 0) {
            return Duration.ZERO;
        }
        return new Backoff(lockDelay(vip), LONGEST).doubled(doublings);
    }

    /** How the most recently ended assignment ended. */
    private record Ending(NodeId node, TransitionReason because) {}

    private static long endedAssignments(Vip vip) {
        return vip.assignment().isPresent() ? vip.transitions() - 1 : vip.transitions();
    }

    private static Optional<Ending> ending(Vip vip) {
        if (vip.assignment().isEmpty()) {
            return vip.lastHolder().flatMap(node -> vip.unassignedBecause().map(why -> new Ending(node, why)));
        }
        return vip.lastTransition().flatMap(last -> last.from().map(node -> new Ending(node, last.reason())));
    }

    private static boolean isFailure(Ending ending) {
        return couldNotHold(ending.because)
                || ending.because == TransitionReason.SESSION_EXPIRED
                || ending.because == TransitionReason.NODE_RESTARTED;
    }

    private static boolean couldNotHold(TransitionReason because) {
        return switch (because) {
            case BIND_FAILED, INTERFACE_LOST, UNHEALTHY, ADDRESS_CONFLICT, ADVERTISE_FAILED -> true;
            case FIRST_ASSIGNMENT,
                    SESSION_EXPIRED,
                    NODE_RESTARTED,
                    NODE_STOPPING,
                    VIP_CHANGED,
                    VIP_DELETED,
                    MEMBER_LEAVING,
                    MOVED,
                    DRAINED,
                    NOT_SELECTED,
                    PREEMPTED,
                    REBALANCED,
                    SEPARATED,
                    UNITS_NOT_LISTED -> false;
        };
    }
}
