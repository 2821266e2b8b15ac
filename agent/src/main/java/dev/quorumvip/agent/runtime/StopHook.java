package dev.quorumvip.agent.runtime;

import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a long-running command its exit status: 0 only if a signal has stopped it cleanly. */
public final class StopHook {
    private static final Logger LOG = LoggerFactory.getLogger(StopHook.class);

    private final Runnable stop;
    private final IntConsumer halt;
    private volatile int status;

    /**
     * @param stop stops the program after a signal
     * @param halt ends the process, without shutdown hooks
     */
    public StopHook(Runnable stop, IntConsumer halt) {
        this.stop = stop;
        this.halt = halt;
    }

    /**
     * Runs the program. An exception from it is logged, and gives status 1.
     *
     * @param program returns the exit status, after it has logged the reason for a failure
     * @param close releases the program's resources after it has returned or failed
     * @return the exit status
     */
    public int run(IntSupplier program, Runnable close) {
        Thread hook = Threads.worker("stop").unstarted(this::signalled);
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            status = program.getAsInt();
        } catch (RuntimeException | Error e) {
            status = FaultHandler.EXIT_STATUS;
            LOG.atError().setCause(e).log("exiting because of an internal error");
        }
        Threads.attempt(close);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            LOG.debug("a signal arrived while the program was ending");
        }
        return status;
    }

    /** Without the halt, the JVM would end with status 143, as if the signal had killed it. */
    private void signalled() {
        try {
            stop.run();
            halt.accept(status);
        } catch (RuntimeException | Error e) {
            LOG.atError().setCause(e).log("cannot stop cleanly because of an internal error");
            halt.accept(FaultHandler.EXIT_STATUS);
        }
    }
}
