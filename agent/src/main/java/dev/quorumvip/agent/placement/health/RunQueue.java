package dev.quorumvip.agent.placement.health;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** Limits the simultaneous runs of one kind, and queues the others. */
final class RunQueue {
    private final Queue<ScheduledCheck> waiting = new ArrayDeque<>();
    private int free;

    RunQueue(int free) {
        this.free = free;
    }

    void await(ScheduledCheck watch) {
        watch.waiting = true;
        waiting.add(watch);
    }

    /** Returns the check that has waited longest, and counts its run. Empty if none waits or the limit is reached. */
    Optional<ScheduledCheck> next() {
        while (free > 0 && !waiting.isEmpty()) {
            ScheduledCheck watch = waiting.remove();
            if (!watch.gone) {
                watch.waiting = false;
                free--;
                return Optional.of(watch);
            }
        }
        return Optional.empty();
    }

    /** A run has ended, so another one may start. */
    void ended() {
        free++;
    }
}
