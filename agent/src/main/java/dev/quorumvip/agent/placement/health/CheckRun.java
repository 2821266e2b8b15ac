package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck;

/** One run of a check. */
public final class CheckRun {
    final ScheduledCheck watch;
    private final long number;
    private final RunQueue queue;
    private boolean starting = true;
    private boolean counted = true;

    /** Whether it has timed out. That counted as a failure, so its result is ignored. */
    boolean late;

    /** Whether its result is no longer needed. */
    boolean abandoned;

    CheckRun(long number, ScheduledCheck watch, RunQueue queue) {
        this.number = number;
        this.watch = watch;
        this.queue = queue;
    }

    /** A unique number. */
    public long number() {
        return number;
    }

    public HealthCheck check() {
        return watch.check;
    }

    /** The run has had its time to start, so it presumably waits for something. */
    void started() {
        if (starting) {
            starting = false;
            queue.started();
        }
    }

    /**
     * Lets another run start. This also happens when a run is late, so that runs which never end do not block others.
     */
    void letNextStart() {
        started();
        if (counted) {
            counted = false;
            queue.ended();
        }
    }
}
