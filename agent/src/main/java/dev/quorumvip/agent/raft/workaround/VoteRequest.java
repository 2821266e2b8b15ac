package dev.quorumvip.agent.raft.workaround;

import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.apache.ratis.util.IOUtils;

/**
 * Waits for a peer's vote only as long as this peer is a candidate.
 *
 * <p>A candidate that gives way to another one answers it only when its own election has ended. Ratis 3.3.0 ends that when
 * all peers have answered or its time-out has passed. So a silent peer would delay the new leader by that time-out.
 */
public final class VoteRequest {
    /** Ratis does not tell when a candidate becomes a follower. */
    private static final Duration LOOK_EACH = Duration.ofMillis(5);

    private VoteRequest() {}

    public static <T> T whileCandidate(BooleanSupplier isCandidate, Callable<T> request) throws IOException {
        FutureTask<T> vote = new FutureTask<>(request);
        Thread asking = Threads.task("raft-vote").start(vote);
        try {
            while (!asking.join(LOOK_EACH)) {
                if (!isCandidate.getAsBoolean()) {
                    throw new IOException("this peer is no longer a candidate");
                }
            }
            return vote.get();
        } catch (ExecutionException e) {
            throw IOUtils.toIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the election has ended");
        } finally {
            asking.interrupt();
        }
    }
}
