package dev.quorumvip.agent.raft.workaround;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Gives Ratis one request of other peers at a time: entries, votes and snapshots.
 *
 * <p>Ratis 3.3.0 checks entries under its lock, but appends them after it has released the lock. If requests overlap, a
 * committed entry can get lost. A follower may vote for a candidate that lacks an entry, and then acknowledge that entry.
 * Or it acknowledges entries that were sent again while it still writes them.
 */
public final class OneRequestAtATime {
    /** For earlier requests. Each is a write of some kilobytes, perhaps by code that runs for the first time. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    private final Semaphore turn = new Semaphore(1, true);

    /** Returns when Ratis has answered. */
    @FunctionalInterface
    public interface Request {
        byte[] answer() throws IOException, InterruptedException;
    }

    /** @throws IOException also if earlier requests take too long */
    public byte[] run(Request request) throws IOException, InterruptedException {
        if (!awaitTurn()) {
            throw new IOException("the peer is still busy with an earlier request; its disk may be slow");
        }
        try {
            return request.answer();
        } finally {
            turn.release();
        }
    }

    /** Waits until the requests so far are answered, or take too long. */
    public void awaitEarlier() {
        try {
            if (awaitTurn()) {
                turn.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean awaitTurn() throws InterruptedException {
        return turn.tryAcquire(WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
