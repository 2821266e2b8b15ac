package dev.quorumvip.cli.logging;

import dev.quorumvip.agent.runtime.Threads;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Writes log lines to standard error on a thread of its own. A log collector that stops reading would otherwise block the
 * thread that renews the lease, perhaps on all nodes at once. Lines that do not fit into the queue are dropped and counted.
 *
 * <p>Logback's AsyncAppender would format a line later, when its values may have changed, and drops lines in silence.
 */
final class LogQueue extends OutputStream {
    static final LogQueue STANDARD_ERROR = new LogQueue();

    /** In bytes: several thousand lines. */
    static final int CAPACITY = 1 << 20;

    private static final Duration DRAIN_WITHIN = Duration.ofSeconds(1);

    private final Executor writer =
            Executors.newSingleThreadExecutor(Threads.worker("log").factory());
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong droppedLines = new AtomicLong();

    private LogQueue() {}

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    /** Logback calls this once for each line. */
    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (queuedBytes.get() >= CAPACITY) {
            droppedLines.incrementAndGet();
            return;
        }
        byte[] line = Arrays.copyOfRange(bytes, offset, offset + length);
        queuedBytes.addAndGet(length);
        writer.execute(() -> print(line));
    }

    private void print(byte[] line) {
        System.err.writeBytes(line);
        if (queuedBytes.addAndGet(-line.length) < CAPACITY / 2 && droppedLines.get() > 0) {
            LoggerFactory.getLogger(LogQueue.class)
                    .atWarn()
                    .addKeyValue("lines", droppedLines.getAndSet(0))
                    .log("log lines were dropped: standard error was not read fast enough");
        }
    }

    /** Waits until the lines that are queued now are written, at most one second. Returns whether they are. */
    boolean drain() {
        CountDownLatch written = new CountDownLatch(1);
        writer.execute(written::countDown);
        // A thread that ends the process may have been interrupted, and its last line says why.
        boolean interrupted = Thread.interrupted();
        try {
            return written.await(DRAIN_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
