package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** How many more bytes the other side takes: of one call, or of all on a connection (RFC 9113 section 5.2). */
final class SendWindow {
    private long left;
    private boolean closed;

    SendWindow(int initial) {
        left = initial;
    }

    /**
     * Waits until there is room.
     *
     * @return how many of the {@code wanted} bytes may be sent now, one at least
     * @throws IOException if there is none before the deadline, or the connection has ended
     */
    synchronized int take(int wanted, long deadlineNanos) throws IOException, InterruptedException {
        while (left <= 0 && !closed) {
            long wait = deadlineNanos - System.nanoTime();
            if (wait <= 0) {
                throw new IOException("the other side takes no more data");
            }
            TimeUnit.NANOSECONDS.timedWait(this, wait);
        }
        if (closed) {
            throw new IOException("the connection has ended");
        }
        int taken = (int) Math.min(left, wanted);
        left -= taken;
        return taken;
    }

    /** @param bytes may be negative, when the other side changes its mind */
    synchronized void add(long bytes) {
        left += bytes;
        notifyAll();
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
