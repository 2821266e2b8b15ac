package dev.quorumvip.agent.raft;

import java.time.Duration;

/**
 * Ties the leader's heartbeats to the agent's loop. The loop does the leader's work, so a peer must not keep leading while
 * the loop hangs. Its senders stop then, and the other peers elect a new leader.
 */
final class LoopWatch {
    /** How often the loop reports that it runs. */
    static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    /** Longer than a busy loop takes to get to a timer. */
    private static final long HANGS_AFTER_NANOS = Duration.ofSeconds(1).toNanos();

    /** A peer may start before the loop. */
    private volatile boolean reported;

    private volatile long reportedAt;

    /** Call it only on the loop's thread. */
    void runs() {
        reportedAt = System.nanoTime();
        reported = true;
    }

    boolean hangs() {
        return reported && System.nanoTime() - reportedAt > HANGS_AFTER_NANOS;
    }
}
