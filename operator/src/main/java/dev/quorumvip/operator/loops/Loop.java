package dev.quorumvip.operator.loops;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that does the same again and again until it is closed. What it did not expect ends it, and is logged: to go on
 * might be to act on half of what it should know. {@link #live} says so, by which the process is started anew.
 */
public final class Loop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** All that is waited for has a limit of some seconds, but it may be many things, one after the other. */
    static final Duration STUCK = Duration.ofMinutes(10);

    private static final Duration ENDING = Duration.ofSeconds(5);

    /** What is done again and again. */
    @FunctionalInterface
    public interface Turn {
        /** Does it once, and waits for the next time. */
        void run() throws InterruptedException;
    }

    /** A part of this process that works in a loop of its own. */
    public abstract static class Worker implements AutoCloseable {
        /** A monotonic clock. */
        protected final LongSupplier nanos;

        private final Loop loop;

        /** One that does not work yet. */
        protected Worker(String name, LongSupplier nanos) {
            this.nanos = nanos;
            this.loop = new Loop(name, this::turn, nanos);
        }

        /** Does what there is to do, and waits for the next time. */
        protected abstract void turn() throws InterruptedException;

        /** Takes note that a part of the turn is done, as {@link Loop#progressed} says. */
        protected final void progressed() {
            loop.progressed();
        }

        /** Begins. */
        public void start() {
            loop.start();
        }

        /** Whether its thread runs as it should. */
        public final boolean live() {
            return loop.live();
        }

        @Override
        public void close() {
            loop.close();
        }
    }

    private final Turn turn;
    private final LongSupplier nanos;
    private final Thread thread;
    private volatile long progressedAt;
    private volatile boolean closed;

    /**
     * A loop that does not run yet.
     *
     * @param nanos a monotonic clock
     */
    public Loop(String name, Turn turn, LongSupplier nanos) {
        this.turn = turn;
        this.nanos = nanos;
        this.thread = Thread.ofPlatform().name(name).unstarted(this::run);
    }

    /** Begins. */
    public void start() {
        progressed();
        thread.start();
    }

    /**
     * Takes note that a part of the turn is done. For turns that take the longer the more there is to do: what is long for a
     * part may be short for all of them. May be called by any thread.
     */
    public void progressed() {
        progressedAt = nanos.getAsLong();
    }

    /** Whether it runs, and has not been at the same turn, or the same part of it, for very long. */
    public boolean live() {
        return thread.isAlive() && nanos.getAsLong() - progressedAt < STUCK.toNanos();
    }

    /** Ends it, whether it has begun or not. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            // Not by a Duration: that refuses to wait for a thread that never began.
            thread.join(ENDING.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!closed) {
                turn.run();
                progressed();
            }
        } catch (InterruptedException e) {
            // Closed.
        } catch (RuntimeException | Error e) {
            LOG.atError().setCause(e).addKeyValue("thread", thread.getName()).log("uncaught exception");
        }
    }
}
