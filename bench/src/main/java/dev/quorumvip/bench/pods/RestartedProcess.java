package dev.quorumvip.bench.pods;

import static dev.quorumvip.e2e.net.TestSyscalls.C;

import com.sun.jna.LastErrorException;
import dev.quorumvip.e2e.fault.Service;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestSyscalls;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A Pod's process. When it ends by itself or is killed, it is started again, as a kubelet does. After SIGTERM it is not:
 * that is how a Pod is deleted.
 *
 * <p>A kubelet waits 10 s and more before it restarts a container that keeps ending. This class never does, which favours
 * the contender.
 */
final class RestartedProcess implements Service {
    private static final Duration END = Duration.ofSeconds(10);

    private final Supplier<Process> launch;
    private final Duration delay;
    private Process process;
    private boolean wanted = true;

    private RestartedProcess(Supplier<Process> launch, Duration delay) {
        this.launch = launch;
        this.delay = delay;
        this.process = launch.get();
    }

    /** @param delay from the end of the process to its next start */
    static RestartedProcess start(Supplier<Process> launch, Duration delay) {
        RestartedProcess started = new RestartedProcess(launch, delay);
        started.watch();
        return started;
    }

    private synchronized void watch() {
        var unused = process.onExit()
                .thenRunAsync(this::revive, CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    private synchronized void revive() {
        if (wanted && !process.isAlive()) {
            process = launch.get();
            watch();
        }
    }

    /** Has it run from now on, also after {@link #terminate}. */
    synchronized void ensureRunning() {
        wanted = true;
        revive();
    }

    synchronized boolean runs() {
        return process.isAlive();
    }

    /** Kills it for good. */
    synchronized void remove() {
        wanted = false;
        kill();
    }

    @Override
    public synchronized void kill() {
        signal(TestSyscalls.SIGKILL);
        awaitEnd(END);
    }

    @Override
    public void pause() {
        signal(TestSyscalls.SIGSTOP);
    }

    @Override
    public void resume() {
        signal(TestSyscalls.SIGCONT);
    }

    @Override
    public synchronized void terminate() {
        wanted = false;
        signal(TestSyscalls.SIGTERM);
    }

    @Override
    public synchronized OptionalInt awaitEnd(Duration limit) {
        return Programs.awaitEnd(process, limit);
    }

    private synchronized void signal(int signal) {
        try {
            if (process.isAlive()) {
                C.kill(Math.toIntExact(process.pid()), signal);
            }
        } catch (LastErrorException gone) {
            // It has just ended by itself.
        }
    }
}
