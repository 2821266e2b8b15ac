package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.LeaseWork;
import java.time.Duration;

/**
 * When this node renews its lease next: after the renew interval, with two exceptions.
 *
 * <p>After a renewal that all voters answered at once, the next one comes 1.4 intervals later. That is a third less work for a
 * node that has nothing else to do. The next one after a missing or late answer comes after one interval again, so a lease
 * survives the loss of as many renewals in a row as before. 1.4 intervals are less than half of the silence after which
 * Raft holds an election, so renewals still replace Raft's heartbeats.
 *
 * <p>And a node renews right after the leader, so that agents wake up once for both.
 */
public final class RenewalPace {
    /** A renewal that waited for all answers for less than a fifth of the interval was answered at once. */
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
        /** @param calm whether the leader has just renewed, on time, and the last renewal was answered at once */
        void send(boolean calm);
    }

    public RenewalPace(AgentLoop loop, Duration interval, Renewal renewal) {
        this.loop = loop;
        this.interval = interval.toNanos();
        this.relaxed = this.interval * 7 / 5;
        this.renewal = renewal;
        this.next = new Alarm(loop, (LeaseWork) this::renew);
    }

    /** Renews now, and from then on again and again. */
    public void renew() {
        renewWithin(interval, false);
    }

    /** The leader has just renewed its lease. Its next renewal should come a little before this node's own time. */
    public void leaderRenewed() {
        long passed = loop.now() - last;
        if (passed >= interval / 2) {
            renewWithin(withLeader(interval), answeredAtOnce && passed <= withLeader(relaxed));
        }
    }

    /** All voters have answered the last renewal. */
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

    /** Leaves the leader a tenth of the time more. */
    private static long withLeader(long nanos) {
        return nanos + nanos / 10;
    }
}
