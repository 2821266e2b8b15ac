package dev.quorumvip.agent.raft.grpc;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes the frames of a connection. Who has something to send writes it. The thread that reads the connection never waits here for
 * one that writes, because the other side may be waiting for it to read.
 */
final class FrameWriter {
    /** How long a thread may write. */
    private static final Duration STUCK = Duration.ofSeconds(3);

    private static final int BUFFER = 4_096;

    private final OutputStream out;
    private final Runnable stuck;
    private final ReentrantLock writing = new ReentrantLock();
    private final Queue<byte[]> replies = new ConcurrentLinkedQueue<>();

    /** @param stuck is called when the other side takes no data, and ends the connection */
    FrameWriter(OutputStream out, Runnable stuck) {
        this.out = new BufferedOutputStream(out, BUFFER);
        this.stuck = stuck;
    }

    /** Writes a frame that is sent together with the next one. */
    void begin(byte[] frame) throws IOException {
        lock();
        try {
            out.write(frame);
        } finally {
            writing.unlock();
        }
    }

    void send(byte[] frame) throws IOException {
        lock();
        try {
            out.write(frame);
            writeReplies();
        } finally {
            writing.unlock();
        }
        // Those that came after the last look.
        flushReplies();
    }

    /** For the thread that reads: sends it now, or has the thread send it that is writing. */
    void reply(byte[] frame) throws IOException {
        replies.add(frame);
        flushReplies();
    }

    private void lock() throws IOException {
        try {
            if (!writing.tryLock(STUCK.toMillis(), TimeUnit.MILLISECONDS)) {
                stuck.run();
                throw new IOException("the other side takes no more data");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting to write");
        }
    }

    private void flushReplies() throws IOException {
        while (!replies.isEmpty() && writing.tryLock()) {
            try {
                writeReplies();
            } finally {
                writing.unlock();
            }
        }
    }

    private void writeReplies() throws IOException {
        for (byte[] frame = replies.poll(); frame != null; frame = replies.poll()) {
            out.write(frame);
        }
        out.flush();
    }
}
