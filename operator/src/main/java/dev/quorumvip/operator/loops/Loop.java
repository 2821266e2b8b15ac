package dev.quorumvip.operator.loops;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that does the same again and again until it is closed. What it did not expect ends it, and is logged: to go on
 * might be to act on half of what it should know. {@link #live} says so, by which the process is started anew.
 */
public abstract class Loop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** All that is waited for has a limit of some seconds, but it may be many things, one after the other. */
    static final Duration STUCK = Duration.ofMinutes(10);

    private static final Duration ENDING = Duration.ofSeconds(5);

    /** A monotonic clock. */
    protected final LongSupplier nanos;

    private final Thread thread;
    private volatile long progressedAt;
    private volatile boolean closed;

    /**
     * A loop that does not run yet.
     *
     * @param nanos a monotonic clock
     */
    @SuppressWarnings("this-escape") // The thread does not run before start().
    protected Loop(String name, LongSupplier nanos) {
        this.nanos = nanos;
        this.thread = Thread.ofPlatform().name(name).unstarted(this::run);
    }

    /** Does the work once, and waits until the next turn is due. */
    protected abstract void turn() throws InterruptedException;

    /** Begins. */
    public void start() {
        progressed();
        thread.start();
    }

    /**
     * Takes note that a part of the turn is done. For turns that take the longer the more there is to do: what is long for a
     * part may be short for all of them. May be called by any thread.
     */
    protected final void progressed() {
        progressedAt = nanos.getAsLong();
    }

    /** Whether it runs, and has not been at the same turn, or the same part of it, for very long. */
    public final boolean live() {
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
                turn();
                progressed();
            }
        } catch (InterruptedException e) {
            // Closed.
        } catch (RuntimeException | Error e) {
            LOG.atError().setCause(e).addKeyValue("thread", thread.getName()).log("uncaught exception");
        }
    }
}
