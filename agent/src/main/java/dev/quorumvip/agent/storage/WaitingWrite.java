package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.runtime.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a write wait while the disk is full or read-only, as it waits for a disk that hangs. That can happen to all nodes
 * together. If their agents ended, VIPs with valid leases would be lost.
 */
public final class WaitingWrite {
    private static final Logger LOG = LoggerFactory.getLogger(WaitingWrite.class);
    private static final Duration RETRY = Duration.ofMillis(200);

    private WaitingWrite() {}

    /** A write that may be repeated. It fails with an {@link IOException}, or with an exception that has one as its cause. */
    @FunctionalInterface
    public interface Write<E extends Exception> {
        void run() throws E;
    }

    /**
     * Repeats a write while it meets a {@link WriteObstacle}. Any other failure is thrown at once.
     *
     * @param directory on that disk
     * @param wanted false ends the wait with the write's failure; so does an interrupt
     */
    public static <E extends Exception> void run(Path directory, BooleanSupplier wanted, Write<E> write) throws E {
        boolean waited = false;
        while (true) {
            try {
                write.run();
                break;
            } catch (Exception e) {
                Throwable cause = e instanceof IOException ? e : e.getCause();
                if (!(cause instanceof IOException io)
                        || WriteObstacle.of(directory, io).isEmpty()
                        || !wanted.getAsBoolean()) {
                    throw e;
                }
                if (!waited) {
                    waited = true;
                    LOG.atWarn()
                            .addKeyValue("path", directory)
                            .addKeyValue("reason", FileErrors.withFile(io))
                            .log("the disk is full or read-only: the agent is waiting until it can write again");
                }
                if (!pause()) {
                    throw e;
                }
            }
        }
        if (waited) {
            LOG.atInfo().addKeyValue("path", directory).log("the disk can be written again");
        }
    }

    private static boolean pause() {
        try {
            Thread.sleep(RETRY);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
