package dev.quorumvip.agent.raft;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Ties the leader's heartbeats to the agent's loop.
 *
 * <p>The loop does the leader's work, so a peer must not go on leading while that hangs. Its senders stop then, and the
 * other peers elect a new leader.
 *
 * <p>While the log is idle, the loop also wakes a sender when its heartbeat is due. Heartbeats then stop as soon as
 * the loop hangs, instead of a second later, so the failover takes no longer than after a crash.
 */
final class HeartbeatPace {
    /** Longer than a busy loop takes to get to a timer. */
    private static final long HANGS_AFTER_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long LOOK_AGAIN_MILLIS = 250;

    private final Set<EntrySender> senders = new CopyOnWriteArraySet<>();

    /** A peer may start before the loop. */
    private volatile boolean looked;

    private volatile long lookedAt;

    void add(EntrySender sender) {
        senders.add(sender);
    }

    void remove(EntrySender sender) {
        senders.remove(sender);
    }

    /** Wakes the senders whose time has come. Returns when to call it again. Call it only on the loop's thread. */
    Duration look() {
        boolean hung = loopHangs();
        long now = System.nanoTime();
        lookedAt = now;
        looked = true;
        long next = LOOK_AGAIN_MILLIS;
        for (EntrySender sender : senders) {
            next = Math.min(next, sender.restUntilDue(now));
            if (hung) {
                sender.notifyLogAppender();
            }
        }
        return Duration.ofMillis(next);
    }

    boolean loopHangs() {
        return looked && System.nanoTime() - lookedAt > HANGS_AFTER_NANOS;
    }
}
