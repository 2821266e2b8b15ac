package dev.quorumvip.agent.quorum.nodes;

import java.time.Duration;

/**
 * A voter's acks show that its log is behind this node's. Times are clock readings in nanoseconds.
 *
 * @param index the log index that the voter has applied
 * @param behindNanos since when all its acks were behind
 * @param sinceNanos when it first reported that index while behind
 * @param atNanos when it last did
 * @param allowance how long its disk may need to make progress
 */
record LogLag(long index, long behindNanos, long sinceNanos, long atNanos, Duration allowance) {
    /** A replica learns of a commit with the next heartbeat, and a restarted one needs about a second to connect. */
    static final Duration STALLED = Duration.ofSeconds(2);

    /** No restart explains this. */
    static final Duration LASTING = Duration.ofSeconds(10);

    /** A snapshot takes the most syncs. */
    private static final int SYNCS = 8;

    static LogLag first(long index, Duration sync, long now) {
        return new LogLag(index, now, now, now, sync.multipliedBy(SYNCS));
    }

    /** Any progress starts the time again: a voter that catches up slowly is not stuck. */
    LogLag next(long nextIndex, Duration sync, long now) {
        return new LogLag(nextIndex, behindNanos, nextIndex == index ? sinceNanos : now, now, sync.multipliedBy(SYNCS));
    }

    boolean staysBehind() {
        return atNanos - behindNanos >= STALLED.toNanos();
    }

    boolean hasLasted(Duration span) {
        return atNanos - sinceNanos >= span.plus(allowance).toNanos();
    }
}
