package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A thread that runs an {@link AgentLoop}'s {@link LeaseWork} while the loop's own thread is blocked in the kernel. Address, link
 * and route calls take a lock that drivers and other programs can hold for seconds.
 *
 * <p>The two threads never run tasks at the same time. Most calls return before this thread polls, and are not delayed.
 */
public final class StandIn implements AutoCloseable {
    /** How often this thread polls for work during a call. A lease can tolerate this delay in each round trip. */
    private static final Duration STEP = Duration.ofMillis(4);

    private static final ThreadLocal<StandIn> OF_THIS_THREAD = new ThreadLocal<>();

    private final AgentLoop loop;
    private final Consumer<Throwable> faults;
    private final Thread thread;
    private volatile boolean inCall;
    private volatile boolean closed;

    /** The number of steps in the current call. Unlike a clock, it does not advance while the whole process is paused. */
    private long steps;

    /** A call that may block. Closing it waits until the stand-in has finished its current work. */
    public interface Call extends AutoCloseable {
        Call UNATTENDED = () -> {};

        @Override
        void close();
    }

    /** @param faults receives any exception from a task */
    public StandIn(AgentLoop loop, Consumer<Throwable> faults, ThreadFactory threads) {
        this.loop = loop;
        this.faults = faults;
        this.thread = threads.newThread(this::run);
        thread.setName("stand-in");
    }

    /** Starts the stand-in. Must be called on the loop's thread. */
    public void start() {
        OF_THIS_THREAD.set(this);
        thread.start();
    }

    /** Lets the calling thread's stand-in work until the result is closed. Does nothing on a thread that has none. */
    public static Call during() {
        StandIn own = OF_THIS_THREAD.get();
        if (own == null) {
            return Call.UNATTENDED;
        }
        own.inCall = true;
        LockSupport.unpark(own.thread);
        return own::returned;
    }

    private synchronized void returned() {
        inCall = false;
        steps = 0;
    }

    private void run() {
        try {
            while (!closed) {
                if (!inCall) {
                    LockSupport.park();
                }
                Thread.sleep(STEP);
                step();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            faults.accept(e);
        }
    }

    private synchronized void step() {
        if (inCall && !closed) {
            loop.turnWhileWaiting(Duration.ofNanos(++steps * STEP.toNanos()));
        }
    }

    /** Stops the stand-in. No task runs on its thread after this returns. */
    @Override
    public synchronized void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
