package dev.quorumvip.agent.net.rest;

import java.util.IdentityHashMap;

/**
 * Limits the memory of large response bodies that clients have not read yet. A body that goes to several clients counts once.
 * A single body is never refused, however large it is.
 */
final class BodyLimiter {
    private final long limit;
    private final IdentityHashMap<byte[], Integer> readers = new IdentityHashMap<>();

    /** @param limit in bytes */
    BodyLimiter(long limit) {
        this.limit = limit;
    }

    /** Whether this body may be sent. If so, call {@link #leave} afterwards. */
    synchronized boolean enter(byte[] body) {
        if (body.length <= HttpLimits.WRITE_BYTES) {
            return true;
        }
        long others = readers.keySet().stream().mapToLong(other -> other.length).sum();
        if (others > 0 && !readers.containsKey(body) && others + body.length > limit) {
            return false;
        }
        readers.merge(body, 1, Integer::sum);
        return true;
    }

    synchronized void leave(byte[] body) {
        readers.computeIfPresent(body, (same, count) -> count == 1 ? null : count - 1);
    }
}
