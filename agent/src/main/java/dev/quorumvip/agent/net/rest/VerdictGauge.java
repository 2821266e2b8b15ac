package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.NodeStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metric {@code quorumvip_verdict}. It is computed for each scrape, on a separate thread: a status may wait for the leader or
 * for a busy event loop, and the other metrics are needed most at such times.
 */
final class VerdictGauge {
    /** Half of a request's time. */
    private static final Duration PATIENCE = HttpLimits.HANDLING.dividedBy(2);

    private final Supplier<NodeStatus> status;
    private @Nullable FutureTask<Integer> running;

    private VerdictGauge(Supplier<NodeStatus> status) {
        this.status = status;
    }

    static void register(MeterRegistry registry, Supplier<NodeStatus> status) {
        Gauge.builder("quorumvip.verdict", new VerdictGauge(status)::value)
                .description("The exit status of 'quorumvip status --check': 0 for OK, 1 for WARNING, 2 for CRITICAL."
                        + " NaN if the status was not available in time")
                .register(registry);
    }

    private double value() {
        try {
            return task().get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Double.NaN;
        } catch (ExecutionException | TimeoutException e) {
            return Double.NaN;
        }
    }

    /** Concurrent scrapes share one task. */
    private synchronized FutureTask<Integer> task() {
        FutureTask<Integer> task = running;
        if (task == null || task.isDone()) {
            task = new FutureTask<>(() ->
                    Objects.requireNonNull(status.get().verdict()).severity().checkStatus());
            Threads.task("rest-verdict").start(task);
            running = task;
        }
        return task;
    }
}
