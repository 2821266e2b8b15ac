package dev.quorumvip.operator.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that repeats a task until it is closed. An unexpected exception is logged and ends the thread, because
 * continuing could mean acting on incomplete state. {@link #live} then returns false, and the process is restarted.
 */
public abstract class Loop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** Generous, because a turn may make many calls in sequence, each with a timeout of a few seconds. */
    static final Duration STUCK = Duration.ofMinutes(10);

    private static final Duration ENDING = Duration.ofSeconds(5);

    /** A monotonic clock. */
    protected final LongSupplier nanos;

    private final Thread thread;
    private volatile long progressedAt;
    private volatile boolean closed;

    /**
     * Creates a loop without starting it.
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

    /** Starts the thread. */
    public void start() {
        progressed();
        thread.start();
    }

    /**
     * Records progress within a turn, so that a turn with much work does not count as stuck. Any thread may call this.
     */
    protected final void progressed() {
        progressedAt = nanos.getAsLong();
    }

    /** Whether the thread is running and has made progress recently. */
    public final boolean live() {
        return thread.isAlive() && nanos.getAsLong() - progressedAt < STUCK.toNanos();
    }

    /** Stops the thread. This is also safe if it was never started. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            // join(Duration) would throw if the thread was never started.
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
