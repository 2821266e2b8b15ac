package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.ProblemReason;
import java.time.Duration;
import java.util.Locale;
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
    enum Kind {
        READ("the agent is busy. Try again, or allow more time"),
        CHANGE("a change may still take effect, so read the state before you try again");

        private final String afterTimeout;

        Kind(String afterTimeout) {
            this.afterTimeout = afterTimeout;
        }
    }

    private final Kind kind;
    private final String name;
    private final Semaphore places;
    private final Supplier<Duration> deadlines;

    CallLimiter(Kind kind, int places, Supplier<Duration> deadlines) {
        this.kind = kind;
        this.name = kind.name().toLowerCase(Locale.ROOT);
        this.places = new Semaphore(places);
        this.deadlines = deadlines;
    }

    /** Runs the handler. If it rejects the request, has no place or takes too long, the answer says so. */
    Response call(Handler handler, Request request, Duration extraTime) {
        if (!places.tryAcquire()) {
            return Problems.unavailable(ProblemReason.BUSY, "too many " + name + " requests are running; try again");
        }
        Duration deadline = deadlines.get().plus(extraTime);
        FutureTask<Response> task = new FutureTask<>(() -> handler.handle(request));
        Threads.task("rest-" + name).start(() -> {
            try {
                ScopedValue.where(HttpLimits.EXTRA_TIME, extraTime).run(task);
            } finally {
                places.release();
            }
        });
        try {
            return task.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            task.cancel(true);
            return Problems.unavailable(
                    ProblemReason.TIMEOUT, "no result within " + deadline.toMillis() + " ms; " + kind.afterTimeout);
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
