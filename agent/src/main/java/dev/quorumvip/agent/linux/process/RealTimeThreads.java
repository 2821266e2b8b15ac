package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates threads with real-time priority (SCHED_RR of sched(7)), which the kernel runs before all normal ones. They
 * are for short work that must not be late. Threads that they start are normal ones.
 *
 * @param priority 1 to 99. The kernel's threads for interrupts have 50
 */
public record RealTimeThreads(int priority) implements ThreadFactory {
    private static final Logger LOG = LoggerFactory.getLogger(RealTimeThreads.class);

    /**
     * Checks on a temporary thread whether this process may use the priority.
     *
     * @throws IOException with only the cause as its message: EPERM without CAP_SYS_NICE or a sufficient RLIMIT_RTPRIO
     */
    public void check() throws IOException {
        FutureTask<Boolean> trial = new FutureTask<>(() -> {
            raisePriority();
            return true;
        });
        Threads.worker("priority-test").start(trial);
        try {
            trial.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException refused ? refused : new IOException(e.getCause());
        }
    }

    @Override
    public Thread newThread(Runnable work) {
        return Threads.essential("real-time").unstarted(() -> {
            try {
                raisePriority();
            } catch (IOException e) {
                LOG.atError()
                        .setCause(e)
                        .log("cannot set real-time priority {} for a thread that renews leases", priority);
            }
            work.run();
        });
    }

    private void raisePriority() throws IOException {
        // 0 is the calling thread, although the parameter is called pid.
        if (Libc.sched_setscheduler(0, Libc.SCHED_RR | Libc.SCHED_RESET_ON_FORK, new int[] {priority}) != 0) {
            throw new IOException(Errno.describe(Libc.errno()));
        }
    }
}
