package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Downtime;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long moves of VIPs take, with the leader's clock. A move has these times:
 *
 * <ul>
 *   <li>down: the former holder stopped serving clients. For a planned move that is when it is detected;
 *   <li>detected: a session has lapsed in the leader's table, a holder has reported that it gave the VIP back, or the
 *       log says that it did or has to;
 *   <li>closed: a majority of the voters has closed the session;
 *   <li>committed: the leader has applied the assignment;
 *   <li>told: the new holder was sent the assignment. From then on the holder measures, and reports the duration.
 * </ul>
 *
 * <p>Clocks of different machines are never compared: the duration that the holder reports is added to the time at
 * which the leader told it.
 */
public final class Stopwatch {
    /** Longer durations in a holder's report are taken for errors. */
    private static final Duration LONGEST = Duration.ofHours(1);

    /** The holder gives up for these reasons only after retries or timeouts, and does not say when they began. */
    private static final Set<TransitionReason> NOTICED_LATE =
            Set.of(TransitionReason.BIND_FAILED, TransitionReason.ADVERTISE_FAILED, TransitionReason.ADDRESS_CONFLICT);

    private final NodeId self;
    private final SignsOfLife signs;
    private final Map<SessionId, Cause> lapses = new HashMap<>();
    private final Map<String, Cause> causes = new HashMap<>();
    private final Map<GrantNumber, Move> moves = new HashMap<>();

    /** The VIPs whose last holder never reported that it had bound them, so their outage may be older than its cause. */
    private final Set<String> neverBound = new HashSet<>();

    private ClusterState former = ClusterState.unfounded();

    Stopwatch(NodeId self, SignsOfLife signs) {
        this.self = self;
        this.signs = signs;
    }

    /**
     * Updates which open sessions have lapsed in the leader's own table.
     *
     * @param now a reading of the monotonic clock, as in all methods here
     */
    public void lapsed(Collection<SessionId> sessions, long now) {
        lapses.keySet().retainAll(sessions);
        sessions.forEach(session -> lapses.computeIfAbsent(session, lapsed -> lapse(lapsed, now)));
    }

    private Cause lapse(SessionId session, long now) {
        Cause cause = new Cause(now, null);
        cause.silence = signs.silence(session).orElse(null);
        cause.downAt = cause.silence == null ? null : cause.silence.ifUnreachable();
        return cause;
    }

    /**
     * A majority of the voters has closed this session.
     *
     * @return what to run if the session's machine turns out to be reachable; empty if that would change nothing
     */
    public Optional<Runnable> closed(SessionId session, long now) {
        Cause lapse = lapses.get(session);
        if (lapse == null || lapse.closedAt != null) {
            return Optional.empty();
        }
        lapse.closedAt = now;
        return Optional.ofNullable(lapse.silence).map(silence -> () -> lapse.downAt = silence.ifReachable());
    }

    /** A former holder reports how long the applications of its revoked VIPs have been down. */
    public void wereDown(SessionId holder, List<Downtime> downtimes, long now) {
        Map<GrantNumber, Long> since = new HashMap<>();
        downtimes.forEach(each -> since.put(each.grant(), now - each.duration().toNanos()));
        Stream.concat(causes.values().stream(), moves.values().stream().map(move -> move.cause))
                .forEach(cause -> {
                    Assignment ended = cause.ended;
                    Long at = ended != null && ended.session().equals(holder) ? since.get(ended.grant()) : null;
                    if (at != null && (cause.downAt == null || at - cause.downAt < 0)) {
                        cause.downAt = at;
                    }
                });
    }

    /** How long clients had been without service when the cause of this move was detected; empty if that is not known. */
    public Optional<Long> detectionMillis(GrantNumber grant) {
        Move move = moves.get(grant);
        Long downAt = move == null || !move.startIsKnown ? null : move.cause.downAt;
        return move == null || downAt == null ? Optional.empty() : Optional.of(Math.max(0, -move.millis(downAt)));
    }

    /** A holder reports that it gives this grant back. */
    public void givenBack(String vip, GrantNumber grant, long now) {
        former.vip(vip)
                .flatMap(Vip::assignment)
                .filter(a -> a.grant().equals(grant))
                .ifPresent(held -> causes.putIfAbsent(vip, new Cause(now, held)));
    }

    /**
     * Updates the moves from the log.
     *
     * @param leading whether this node leads; moves that began under another leader are not measured
     */
    public void observe(ClusterState state, boolean leading, long now) {
        List<Changed> changes = VipChanges.between(former, state);
        if (changes.isEmpty()) {
            return;
        }
        for (Changed vip : changes) {
            vip.after().ifPresentOrElse(is -> observe(vip.before(), is, leading, now), () -> {
                causes.remove(vip.name());
                neverBound.remove(vip.name());
            });
        }
        former = state;
        moves.entrySet().removeIf(e -> isOver(e.getKey(), e.getValue().vip));
    }

    private void observe(Optional<Vip> was, Vip is, boolean leading, long now) {
        Optional<Assignment> held = was.flatMap(Vip::assignment);
        Optional<Assignment> holds = is.assignment();
        boolean moved = holds.isPresent() && !holds.map(Assignment::grant).equals(held.map(Assignment::grant));
        boolean mustLetGo = holds.filter(Assignment::revoked).isPresent();
        if (moved || mustLetGo || holds.isEmpty()) {
            Cause cause = causes.computeIfAbsent(
                    is.name(),
                    vip -> held.map(Assignment::session)
                            .map(lapses::get)
                            .orElseGet(() -> causeInLog(is, held, leading, now)));
            if (held.map(Assignment::grant)
                    .map(moves::get)
                    .filter(move -> !move.bound)
                    .isPresent()) {
                neverBound.add(is.name());
            }
            if (moved) {
                causes.remove(is.name());
                boolean wasServed = !neverBound.remove(is.name());
                if (leading) {
                    Move move = new Move(is.name(), holds.get().session(), cause, now);
                    move.startIsKnown = wasServed
                            && is.lastTransition()
                                    .map(Transition::reason)
                                    .filter(NOTICED_LATE::contains)
                                    .isEmpty();
                    moves.put(holds.get().grant(), move);
                    if (move.to.node().equals(self)) {
                        move.toldAt = now;
                    }
                }
            }
        }
    }

    /**
     * A planned move begins now. Only the leader knows since when an application was down, and the log does not say
     * since when a session was over, or how long a VIP had been unassigned when this node first saw it.
     */
    private Cause causeInLog(Vip vip, Optional<Assignment> held, boolean leading, long now) {
        Cause cause = new Cause(now, held.orElse(null));
        TransitionReason reason = vip.assignment()
                .flatMap(Assignment::revokedBecause)
                .or(vip::unassignedBecause)
                .or(() -> vip.lastTransition().map(Transition::reason))
                .orElse(TransitionReason.FIRST_ASSIGNMENT);
        boolean seenToBegin = held.isPresent() || reason == TransitionReason.FIRST_ASSIGNMENT;
        boolean known = switch (reason) {
            case SESSION_EXPIRED, NODE_RESTARTED -> false;
            case NODE_STOPPING, DRAINED, MOVED, PREEMPTED, REBALANCED, SEPARATED, UNITS_NOT_LISTED -> seenToBegin;
            default -> seenToBegin && leading;
        };
        cause.downAt = known
                ? held.flatMap(a -> signs.cutOffAt(a.session().node(), vip, now))
                        .orElse(now)
                : null;
        return cause;
    }

    /** The leader is sending the node with this session its assignments. */
    public void told(SessionId session, long now) {
        for (Move move : moves.values()) {
            if (move.to.equals(session) && move.toldAt == null) {
                move.toldAt = now;
            }
        }
    }

    /**
     * A holder reports how long it took to bind and announce the VIP.
     *
     * @return the timing to record; empty if this leader has not seen all of that move, or the assignment has ended
     */
    public Optional<Command.RecordTiming> took(SessionId holder, Timing timing) {
        Move move = moves.get(timing.grant());
        if (move == null || !move.to.equals(holder)) {
            return Optional.empty();
        }
        move.bound = true;
        Long toldAt = move.toldAt;
        if (toldAt == null || timing.bound().compareTo(LONGEST) > 0) {
            return Optional.empty();
        }
        long told = toldAt;
        long bound = told + timing.bound().toNanos();
        Optional<Long> announced = timing.announced()
                .filter(a -> a.compareTo(LONGEST) <= 0 && a.compareTo(timing.bound()) >= 0)
                .map(a -> move.millis(told + a.toNanos()));
        TransitionTiming taken = new TransitionTiming(
                Optional.ofNullable(move.closedAt).map(move::millis),
                move.millis(move.committedAt),
                move.millis(bound),
                announced);
        return Optional.of(new Command.RecordTiming(move.vip, timing.grant(), taken));
    }

    /** Call it when this node gains or loses leadership. The moves that it has measured so far stay valid. */
    public void forgetLapses() {
        lapses.clear();
    }

    private boolean isOver(GrantNumber grant, String name) {
        Optional<Vip> vip = former.vip(name);
        boolean stands = vip.flatMap(Vip::assignment)
                .filter(a -> a.grant().equals(grant))
                .isPresent();
        return !stands
                || vip.flatMap(Vip::lastTransition).flatMap(Transition::timing).isPresent();
    }

    private static final class Cause {
        private final long detectedAt;
        private @Nullable Long closedAt;

        /** The assignment that ends; null for the lapse of a whole session, and for a new VIP. */
        private final @Nullable Assignment ended;

        private SignsOfLife.@Nullable Silence silence;

        /** Null if it is not known. Evidence of it may arrive after the move. */
        private @Nullable Long downAt;

        Cause(long detectedAt, @Nullable Assignment ended) {
            this.detectedAt = detectedAt;
            this.ended = ended;
            this.downAt = detectedAt;
        }
    }

    private static final class Move {
        private final String vip;
        private final SessionId to;
        private final Cause cause;
        private final long detectedAt;
        private final @Nullable Long closedAt;
        private final long committedAt;
        private @Nullable Long toldAt;
        private boolean startIsKnown;
        private boolean bound;

        /** The steps of the cause are copied, because later ones do not belong to this move. */
        Move(String vip, SessionId to, Cause cause, long committedAt) {
            this.vip = vip;
            this.to = to;
            this.cause = cause;
            this.detectedAt = cause.detectedAt;
            this.closedAt = cause.closedAt;
            this.committedAt = committedAt;
        }

        long millis(long at) {
            return Duration.ofNanos(at - detectedAt).toMillis();
        }
    }
}
