package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.ProblemReason;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Limits how many handlers run at once, and how long each may take.
 *
 * <p>A handler that takes too long is interrupted. It counts as running until it ends, so that handlers that ignore the
 * interrupt cannot become ever more.
 */
final class CallLimiter {
    private final String name;
    private final Semaphore places;
    private final Supplier<Duration> deadlines;

    /** @param name what the limited requests are called in threads and messages */
    CallLimiter(String name, int places, Supplier<Duration> deadlines) {
        this.name = name;
        this.places = new Semaphore(places);
        this.deadlines = deadlines;
    }

    /** Runs the handler. If it rejects the request, has no place or takes too long, the answer says so. */
    Response call(Handler handler, Request request) {
        if (!places.tryAcquire()) {
            return Problems.unavailable(ProblemReason.BUSY, "too many " + name + " requests are running; try again");
        }
        Duration deadline = deadlines.get();
        FutureTask<Response> task = new FutureTask<>(() -> handler.handle(request));
        Threads.task("rest-" + name).start(() -> {
            try {
                task.run();
            } finally {
                places.release();
            }
        });
        try {
            return task.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            task.cancel(true);
            return Problems.unavailable(
                    ProblemReason.TIMEOUT,
                    "no result within " + deadline.toMillis()
                            + " ms; a change may still take effect, so read the state before you try again");
        } catch (InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            return Problems.unavailable(ProblemReason.BUSY, "the agent is stopping");
        } catch (ExecutionException e) {
            return switch (e.getCause()) {
                case ControlPlaneException refusal -> Problems.of(refusal);
                case RuntimeException fault -> throw fault;
                case Error error -> throw error;
                case null, default -> throw new IllegalStateException("a handler failed", e);
            };
        }
    }
}
