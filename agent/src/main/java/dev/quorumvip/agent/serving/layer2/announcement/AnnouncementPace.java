package dev.quorumvip.agent.serving.layer2.announcement;

import java.time.Duration;

/** Limits how many announcements are sent in an interval: hundreds at once would block sender and receivers. */
public final class AnnouncementPace {
    private final int together;
    private final long intervalNanos;
    private long begunNanos;
    private int taken;

    /**
     * @param together how many may be sent in one interval, at least 1
     * @param interval must be positive
     */
    public AnnouncementPace(int together, Duration interval) {
        if (together < 1) {
            throw new IllegalArgumentException("together: 1 at least, not " + together);
        }
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("interval: must be positive, not " + interval);
        }
        this.together = together;
        this.intervalNanos = interval.toNanos();
    }

    /** Whether one more may be sent now. If so, it is counted. */
    public boolean take(long now) {
        if (taken == 0 || now - begunNanos >= intervalNanos) {
            begunNanos = now;
            taken = 0;
        }
        if (taken == together) {
            return false;
        }
        taken++;
        return true;
    }

    /** When the next interval begins, for an announcement that has to wait. */
    public long nextNanos() {
        return begunNanos + intervalNanos;
    }
}
