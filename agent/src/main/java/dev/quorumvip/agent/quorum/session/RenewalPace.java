package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.LeaseWork;
import java.time.Duration;

/**
 * Schedules this node's lease renewals: one per renew interval, with two exceptions.
 *
 * <p>If all voters answered a renewal promptly, the next one follows after 1.4 intervals, which saves an idle node about a third
 * of its work. After a missing or late answer the delay is one interval again, so a lease still survives the same number of
 * consecutive lost renewals. 1.4 intervals are less than half of Raft's election timeout, so renewals still replace Raft's
 * heartbeats.
 *
 * <p>A node also renews right after the leader does, so that agents wake up once for both renewals.
 */
public final class RenewalPace {
    /** A renewal was answered promptly if all answers arrived within a fifth of the interval. */
    private static final int AT_ONCE = 5;

    private final AgentLoop loop;
    private final long interval;
    private final long relaxed;
    private final Renewal renewal;
    private final Alarm next;
    private long last;
    private boolean answeredAtOnce;

    /** Sends a renewal. */
    @FunctionalInterface
    public interface Renewal {
        /** @param calm whether the leader has just renewed, on time, and the last renewal was answered promptly */
        void send(boolean calm);
    }

    public RenewalPace(AgentLoop loop, Duration interval, Renewal renewal) {
        this.loop = loop;
        this.interval = interval.toNanos();
        this.relaxed = this.interval * 7 / 5;
        this.renewal = renewal;
        this.next = new Alarm(loop, (LeaseWork) this::renew);
    }

    /** Renews now, and then periodically. */
    public void renew() {
        renewWithin(interval, false);
    }

    /** Called when the leader has renewed its lease. The leader's next renewal should arrive shortly before this node's timer. */
    public void leaderRenewed() {
        long passed = loop.now() - last;
        if (passed >= interval / 2) {
            renewWithin(withLeader(interval), answeredAtOnce && passed <= withLeader(relaxed));
        }
    }

    /** Called when all voters have answered the last renewal. */
    public void answered(boolean leading) {
        long passed = loop.now() - last;
        if (passed * AT_ONCE < interval) {
            answeredAtOnce = true;
            next.after(Duration.ofNanos((leading ? relaxed : withLeader(relaxed)) - passed));
        }
    }

    private void renewWithin(long nanos, boolean calm) {
        answeredAtOnce = false;
        last = loop.now();
        next.after(Duration.ofNanos(nanos));
        renewal.send(calm);
    }

    /** Adds a tenth, so that the leader renews first. */
    private static long withLeader(long nanos) {
        return nanos + nanos / 10;
    }
}
