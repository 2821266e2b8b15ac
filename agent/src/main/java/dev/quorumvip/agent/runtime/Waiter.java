package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** How a request waits for the agent's loop or the cluster. The simulation lets virtual time pass instead of blocking. */
public interface Waiter {
    /** The timeout for a query to the loop or the leader. */
    Duration PATIENCE = Duration.ofSeconds(2);

    /** Blocks the calling thread. */
    Waiter BLOCKING = new Waiter() {
        @Override
        public <T> T get(CompletableFuture<T> answer, Duration limit)
                throws InterruptedException, ExecutionException, TimeoutException {
            return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public void pause(Duration span) {
            LockSupport.parkNanos(span.toNanos());
        }
    };

    <T> T get(CompletableFuture<T> answer, Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException;

    /** Sleeps for {@code span}, but may return early. */
    void pause(Duration span);

    /** Returns the answer, or {@code otherwise} if it fails or takes longer than {@link #PATIENCE}. */
    default <T> T orElse(CompletableFuture<T> answer, Supplier<T> otherwise) {
        try {
            return get(answer, PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise.get();
        } catch (ExecutionException | TimeoutException e) {
            return otherwise.get();
        }
    }
}
