package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long moves of VIPs take, with the leader's clock. A move has these times:
 *
 * <ul>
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

    private final NodeId self;
    private final Map<SessionId, Cause> lapses = new HashMap<>();
    private final Map<String, Cause> causes = new HashMap<>();
    private final Map<GrantNumber, Move> moves = new HashMap<>();
    private ClusterState former = ClusterState.unfounded();

    public Stopwatch(NodeId self) {
        this.self = self;
    }

    /**
     * Updates which open sessions have lapsed in the leader's own table.
     *
     * @param now a reading of the monotonic clock, as in all methods here
     */
    public void lapsed(Collection<SessionId> sessions, long now) {
        lapses.keySet().retainAll(sessions);
        sessions.forEach(session -> lapses.putIfAbsent(session, new Cause(now)));
    }

    /** A majority of the voters has closed this session. */
    public void closed(SessionId session, long now) {
        Cause lapse = lapses.get(session);
        if (lapse != null && lapse.closedAt == null) {
            lapse.closedAt = now;
        }
    }

    /** A holder reports that it gives this grant back. */
    public void givenBack(String vip, GrantNumber grant, long now) {
        boolean stands = former.vip(vip)
                .flatMap(Vip::assignment)
                .filter(a -> a.grant().equals(grant))
                .isPresent();
        if (stands) {
            causes.putIfAbsent(vip, new Cause(now));
        }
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
            vip.after().ifPresentOrElse(is -> observe(vip.before(), is, leading, now), () -> causes.remove(vip.name()));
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
                    vip -> held.map(Assignment::session).map(lapses::get).orElseGet(() -> new Cause(now)));
            if (moved) {
                causes.remove(is.name());
                if (leading) {
                    Move move = new Move(is.name(), holds.get().session(), cause, now);
                    moves.put(holds.get().grant(), move);
                    if (move.to.node().equals(self)) {
                        move.toldAt = now;
                    }
                }
            }
        }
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

    /**
     * Whether this leader saw that move begin less than {@code patience} ago, so that the holder's report may still
     * arrive.
     */
    public boolean times(GrantNumber grant, Duration patience, long now) {
        Move move = moves.get(grant);
        return move != null && now - move.committedAt < patience.toNanos();
    }

    /** Forgets what only a leader knows. Call it when this node loses leadership. */
    public void clear() {
        lapses.clear();
        moves.clear();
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

        Cause(long detectedAt) {
            this.detectedAt = detectedAt;
        }
    }

    private static final class Move {
        private final String vip;
        private final SessionId to;
        private final long detectedAt;
        private final @Nullable Long closedAt;
        private final long committedAt;
        private @Nullable Long toldAt;

        /** The cause is copied, because later changes to it do not belong to this move. */
        Move(String vip, SessionId to, Cause cause, long committedAt) {
            this.vip = vip;
            this.to = to;
            this.detectedAt = cause.detectedAt;
            this.closedAt = cause.closedAt;
            this.committedAt = committedAt;
        }

        long millis(long at) {
            return Duration.ofNanos(at - detectedAt).toMillis();
        }
    }
}
