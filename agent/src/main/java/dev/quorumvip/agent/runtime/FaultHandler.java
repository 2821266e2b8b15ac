package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Terminates the agent after an internal error: stops the loop, removes all of the agent's addresses, and exits. Only the first
 * error is logged. Threads with later errors block here until the exit, because they could otherwise wrongly report to the leader
 * that an address was removed.
 */
public final class FaultHandler {
    /** The exit status of an agent that could not continue. */
    public static final int EXIT_STATUS = 1;

    private static final Logger LOG = LoggerFactory.getLogger(FaultHandler.class);

    /** After this time, a thread with a later error exits the process, because the first thread may be stuck. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Consumer<Consumer<Exception>> removeAddresses;
    private final Runnable stopLoop;
    private final IntConsumer exit;
    private final AtomicBoolean faulted = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);

    /**
     * @param removeAddresses removes all of the agent's addresses, and reports each failure to its argument
     * @param stopLoop stops the agent's loop, which would add the addresses again
     * @param exit exits the process without running shutdown hooks
     */
    public FaultHandler(Consumer<Consumer<Exception>> removeAddresses, Runnable stopLoop, IntConsumer exit) {
        this.removeAddresses = removeAddresses;
        this.stopLoop = stopLoop;
        this.exit = exit;
    }

    /** Terminates the agent. Thread-safe. Does not return unless {@code exit} does. */
    public void fault(String what, Throwable cause) {
        if (!faulted.compareAndSet(false, true)) {
            awaitEnd();
            return;
        }
        Threads.attempt(stopLoop);
        Threads.attempt(() -> removeAddresses.accept(cause::addSuppressed));
        LOG.atError().addKeyValue("reason", cause.getMessage()).setCause(cause).log(what);
        try {
            exit.accept(cause instanceof AgentStartException known ? known.exitStatus() : EXIT_STATUS);
        } finally {
            ended.countDown();
        }
    }

    private void awaitEnd() {
        try {
            if (!ended.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                exit.accept(EXIT_STATUS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            exit.accept(EXIT_STATUS);
        }
    }
}
