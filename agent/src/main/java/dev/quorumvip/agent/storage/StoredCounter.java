package dev.quorumvip.agent.storage;

/**
 * A counter.
 *
 * @param count 0 or more
 */
record StoredCounter(long count) {
    StoredCounter {
        if (count < 0) {
            throw new IllegalArgumentException("count " + count + " is negative");
        }
    }
}
