package dev.quorumvip.agent.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * A bounded queue of notifications for a loop, which takes a few at a time so that its other work continues during a flood.
 * When it is full, one notification that says "notifications were lost" replaces its content. Thread-safe.
 */
public final class Inbox<T> {
    /** Enough for the removal of 1,000 VIPs with two addresses each. */
    static final int CAPACITY = 4_096;

    static final int BATCH = 64;

    private final Queue<T> waiting = new ArrayDeque<>();
    private final T lost;
    private final Runnable wake;

    /** Whether {@link #lost} is waiting. Its reader will look at the current state, which covers newer notifications too. */
    private boolean overflowed;

    /**
     * @param lost makes the reader look at the current state
     * @param wake makes the loop call {@link #take} once, later. Must not block
     */
    public Inbox(T lost, Runnable wake) {
        this.lost = lost;
        this.wake = wake;
    }

    public synchronized void add(T notification) {
        if (overflowed) {
            return;
        }
        if (waiting.size() == CAPACITY) {
            overflowed = true;
            waiting.clear();
            waiting.add(lost);
            return;
        }
        waiting.add(notification);
        if (waiting.size() == 1) {
            wake.run();
        }
    }

    /** Removes and returns the oldest notifications. Wakes the loop again if more are waiting. */
    public synchronized List<T> take() {
        overflowed = false;
        List<T> batch = new ArrayList<>();
        while (batch.size() < BATCH && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        if (!waiting.isEmpty()) {
            wake.run();
        }
        return batch;
    }
}
