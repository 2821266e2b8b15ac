package dev.quorumvip.agent.placement.health;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** Limits the simultaneous runs of one kind, and queues the others. */
final class RunQueue {
    private final Queue<ScheduledCheck> waiting = new ArrayDeque<>();
    private final int mostStarting;
    private final int most;
    private int starting;
    private int running;

    /** @param mostStarting how many of the runs may be so new that they presumably use the CPU */
    RunQueue(int mostStarting, int most) {
        this.mostStarting = mostStarting;
        this.most = most;
    }

    RunQueue(int most) {
        this(most, most);
    }

    /** Whether a run that outlasts its start lets another one begin. */
    boolean paces() {
        return mostStarting < most;
    }

    void await(ScheduledCheck watch) {
        watch.waiting = true;
        waiting.add(watch);
    }

    /** Returns the check that has waited longest, and counts its run. Empty if none waits or a limit is reached. */
    Optional<ScheduledCheck> next() {
        while (starting < mostStarting && running < most && !waiting.isEmpty()) {
            ScheduledCheck watch = waiting.remove();
            if (!watch.gone) {
                watch.waiting = false;
                starting++;
                running++;
                return Optional.of(watch);
            }
        }
        return Optional.empty();
    }

    /** A run is no longer starting. Call it once for each run, before {@link #ended}. */
    void started() {
        starting--;
    }

    void ended() {
        running--;
    }
}
