package dev.quorumvip.agent.serving.connection;

import java.time.Duration;

/** Decides when to list connections again, so that listing takes a bounded share of a core however many there are. */
final class ScanPace {
    /** While connections open and close, listing takes 0.4 % of a core. */
    private static final int BUSY_FACTOR = 250;

    /** Otherwise a tenth of that. Listing goes on, because not every change shows in the kernel's counters. */
    private static final int CALM_FACTOR = 2_500;

    private static final Duration SHORTEST_CALM_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

    private boolean forced = true;
    private long activity;
    private long scannedNanos;
    private long lastCostNanos;
    private long costNanos;

    /** The next scan is due at once. */
    void force() {
        forced = true;
    }

    boolean isDue(long activityNow, long now) {
        long pause = activityNow == activity
                ? Math.max(costNanos * CALM_FACTOR, SHORTEST_CALM_PAUSE.toNanos())
                : costNanos * BUSY_FACTOR;
        return forced || now - scannedNanos >= Math.min(pause, LONGEST_PAUSE.toNanos());
    }

    /** @param activityBefore as it was read before the scan */
    void scanned(long activityBefore, long cpuNanos, long now) {
        // A single expensive scan, such as one that loads classes, says nothing about the next.
        costNanos = Math.min(cpuNanos, lastCostNanos);
        lastCostNanos = cpuNanos;
        activity = activityBefore;
        scannedNanos = now;
        forced = false;
    }
}
