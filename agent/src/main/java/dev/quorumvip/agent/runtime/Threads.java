package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.LoggerFactory;

/**
 * Creates all threads of the agent and of {@code elect}, and decides what an unexpected exception does (docs/adr/0016).
 *
 * <ul>
 *   <li>On an {@linkplain #essential essential} thread, it ends the process, which first removes its addresses.
 *   <li>On any other thread, including those of libraries, it fails one task. It is logged and reported in status. Later tasks
 *       run, and a periodic task runs again at its next time.
 * </ul>
 */
public final class Threads {
    private static final Supervisor NOBODY = new Supervisor(Threads::log, (thread, cause) -> {});

    private static volatile Supervisor supervisor = NOBODY;

    private record Supervisor(BiConsumer<String, Throwable> fatal, BiConsumer<String, Throwable> reported) {}

    private Threads() {}

    /**
     * Applies the rule to this process, until the result is closed.
     *
     * @param fatal logs the message and the exception, and ends the process
     * @param reported receives the thread's name and the exception of a failed task, which was logged. Must not block
     */
    public static AutoCloseable supervise(BiConsumer<String, Throwable> fatal, BiConsumer<String, Throwable> reported) {
        supervisor = new Supervisor(fatal, reported);
        Thread.setDefaultUncaughtExceptionHandler(Threads::taskFailed);
        return () -> supervisor = NOBODY;
    }

    /** For a thread without which the process must not continue. */
    public static Thread.Builder.OfPlatform essential(String name) {
        return Thread.ofPlatform()
                .daemon()
                .name(name)
                .uncaughtExceptionHandler((thread, cause) ->
                        supervisor.fatal().accept("the thread " + thread.getName() + " failed", cause));
    }

    /** For a virtual thread that runs one task. Whoever waits for the task must be released in a {@code finally} block. */
    public static Thread.Builder.OfVirtual task(String name) {
        return Thread.ofVirtual().name(name).uncaughtExceptionHandler(Threads::taskFailed);
    }

    /** Like {@link #task}, for a platform thread. An executor replaces such a thread after a failure. */
    public static Thread.Builder.OfPlatform worker(String name) {
        return Thread.ofPlatform().daemon().name(name).uncaughtExceptionHandler(Threads::taskFailed);
    }

    /** An unstarted virtual thread that runs {@code task} after each {@code interval}, until it is interrupted. */
    public static Thread periodic(String name, Duration interval, Runnable task) {
        return task(name).unstarted(() -> {
            try {
                while (true) {
                    Thread.sleep(interval);
                    attempt(task);
                }
            } catch (InterruptedException e) {
                // Closed.
            }
        });
    }

    /** One thread for delayed and periodic tasks. The JDK's own would hide an exception, and never run that task again. */
    public static ScheduledThreadPoolExecutor scheduler(String name) {
        return new Scheduler(worker(name).factory());
    }

    /** Runs one task of a thread that has more to do. Returns normally even if the task fails. */
    public static void attempt(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            taskFailed(e);
        }
    }

    /** Logs and reports an unexpected exception, after which the calling thread continues. */
    public static void taskFailed(Throwable cause) {
        taskFailed(Thread.currentThread(), cause);
    }

    private static void taskFailed(Thread thread, Throwable cause) {
        LoggerFactory.getLogger(Threads.class)
                .atError()
                .addKeyValue("thread", thread.getName())
                .setCause(cause)
                .log("a task failed with an internal error");
        supervisor.reported().accept(thread.getName(), cause);
    }

    /** The logger is not a constant, because commands and the log's own thread use this class before logging is set up. */
    private static void log(String what, Throwable cause) {
        LoggerFactory.getLogger(Threads.class).atError().setCause(cause).log(what);
    }

    /** {@code execute} and {@code submit} call {@code schedule}. A {@code Callable}'s exception is in its future. */
    private static final class Scheduler extends ScheduledThreadPoolExecutor {
        Scheduler(ThreadFactory threads) {
            super(1, threads);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(() -> attempt(task), delay, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
            return super.scheduleAtFixedRate(() -> attempt(task), first, period, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
            return super.scheduleWithFixedDelay(() -> attempt(task), first, delay, unit);
        }
    }
}
