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
    Waiter BLOCKING = blocking(() -> Duration.ZERO);

    static Waiter blocking(Supplier<Duration> extraTime) {
        return new Waiter() {
            @Override
            public <T> T get(CompletableFuture<T> answer, Duration limit)
                    throws InterruptedException, ExecutionException, TimeoutException {
                return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            }

            @Override
            public void pause(Duration span) {
                LockSupport.parkNanos(span.toNanos());
            }

            @Override
            public Duration extraTime() {
                return extraTime.get();
            }
        };
    }

    <T> T get(CompletableFuture<T> answer, Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException;

    /** Sleeps for {@code span}, but may return early. */
    void pause(Duration span);

    /** How much longer than usual the client of the request on this thread waits. */
    default Duration extraTime() {
        return Duration.ZERO;
    }

    /** Returns the answer, or {@code otherwise} if it fails or takes longer than {@link #PATIENCE} and {@link #extraTime}. */
    default <T> T orElse(CompletableFuture<T> answer, Supplier<T> otherwise) {
        try {
            return get(answer, PATIENCE.plus(extraTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise.get();
        } catch (ExecutionException | TimeoutException e) {
            return otherwise.get();
        }
    }
}
