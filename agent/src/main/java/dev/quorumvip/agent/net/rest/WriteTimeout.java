package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Ends writes to clients that do not read: it interrupts the writing thread, which closes the connection ({@link
 * java.nio.channels.InterruptibleChannel}).
 */
final class WriteTimeout implements AutoCloseable {
    private final long limitNanos;
    private final ScheduledThreadPoolExecutor timer = Threads.scheduler("rest-watch");

    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    WriteTimeout(Duration limit) {
        this.limitNanos = limit.toNanos();
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Runs the write on this thread. Throws an {@link IOException} if it takes too long. */
    void within(Write write) throws IOException {
        Deadline deadline = new Deadline(Thread.currentThread());
        Future<?> due = timer.schedule(deadline::pass, limitNanos, TimeUnit.NANOSECONDS);
        try {
            write.run();
        } finally {
            due.cancel(false);
            deadline.end();
        }
        if (deadline.passed) {
            throw new IOException("the client did not read the answer in time");
        }
    }

    /** Writes that are still running then have no limit any more. */
    @Override
    public void close() {
        timer.shutdownNow();
    }

    private static final class Deadline {
        private final Thread writer;
        private boolean ended;
        private boolean passed;

        Deadline(Thread writer) {
            this.writer = writer;
        }

        synchronized void pass() {
            if (!ended) {
                passed = true;
                writer.interrupt();
            }
        }

        /** Clears the interrupt, which was only meant for this write. */
        synchronized void end() {
            ended = true;
            if (passed) {
                var unused = Thread.interrupted();
            }
        }
    }
}
