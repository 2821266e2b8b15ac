package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * How long one sync of this machine's data directory takes. The journal and the Raft log report their writes here.
 *
 * <p>Thread-safe, and no method waits for the disk. All results are zero before the first write.
 */
public class DiskLatency {
    private final LongSupplier clock;
    private final List<Write> inProgress = new ArrayList<>();
    private volatile long latestNanos;
    private long previousNanos;

    /** @param clock a monotonic clock in nanoseconds */
    public DiskLatency(LongSupplier clock) {
        this.clock = clock;
    }

    /** Writes to the disk, and syncs. */
    @FunctionalInterface
    public interface Work<E extends Exception> {
        void run() throws E;
    }

    /** Runs a write that syncs so many times. A write that fails says nothing about the latency, and is not recorded. */
    public final <E extends Exception> void measure(int syncs, Work<E> work) throws E {
        Write write = begin(syncs);
        try {
            work.run();
            write.end();
        } finally {
            forget(write);
        }
    }

    /** Reports the start of a write that syncs so many times. Tests override this to slow the disk down. */
    public Write begin(int syncs) {
        Write write = new Write(syncs);
        synchronized (this) {
            inProgress.add(write);
        }
        return write;
    }

    /** The duration of one sync in the last completed write. */
    public final Duration latest() {
        return Duration.ofNanos(latestNanos);
    }

    /** The duration of one sync in the faster of the last two completed writes, so that one slow write does not count. */
    public final synchronized Duration sustained() {
        return Duration.ofNanos(Math.min(latestNanos, previousNanos));
    }

    /** How long the oldest unfinished write has lasted, or zero. It grows without limit while the disk hangs. */
    public final synchronized Duration pending() {
        return inProgress.isEmpty() ? Duration.ZERO : Duration.ofNanos(clock.getAsLong() - inProgress.getFirst().begun);
    }

    private synchronized boolean forget(Write write) {
        return inProgress.remove(write);
    }

    /** A write that has begun. */
    public final class Write {
        private final int syncs;
        private final long begun = clock.getAsLong();

        private Write(int syncs) {
            this.syncs = syncs;
        }

        /** The write is on disk. */
        public void end() {
            synchronized (DiskLatency.this) {
                if (forget(this)) {
                    previousNanos = latestNanos;
                    latestNanos = (clock.getAsLong() - begun) / syncs;
                }
            }
        }
    }
}
