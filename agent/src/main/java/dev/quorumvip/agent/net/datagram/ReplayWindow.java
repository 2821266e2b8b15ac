package dev.quorumvip.agent.net.datagram;

import java.util.BitSet;

/**
 * Recognises datagrams of one sender and boot that were received before: the anti-replay window of RFC 4303 §3.4.3.
 *
 * <p>A counter is new if it is higher than all received ones, or if it is among the {@link #SIZE} below the highest and
 * was not received yet. So datagrams may arrive in another order. One that is older than the window counts as a replay.
 */
final class ReplayWindow {
    /** RFC 4303 §3.4.3 requires at least 32. Two busy agents need more than a second for 1,024 datagrams. */
    static final int SIZE = 1_024;

    /** Whether each counter of the window was received, at its remainder by {@link #SIZE}. */
    private final BitSet received = new BitSet(SIZE);

    private long highest;

    /** Whether {@code counter}, which is 1 or more, was not received before. */
    boolean isNew(long counter) {
        return counter > highest || (highest - counter < SIZE && !received.get(bit(counter)));
    }

    /** Records that {@code counter} was received. It must be {@linkplain #isNew new}. */
    void add(long counter) {
        for (long skipped = Math.max(highest, counter - SIZE) + 1; skipped < counter; skipped++) {
            received.clear(bit(skipped));
        }
        highest = Math.max(highest, counter);
        received.set(bit(counter));
    }

    private static int bit(long counter) {
        return (int) (counter % SIZE);
    }
}
