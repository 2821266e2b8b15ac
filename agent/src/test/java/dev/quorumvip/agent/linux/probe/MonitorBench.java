package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.placement.health.Probe;
import dev.quorumvip.api.VipHealthStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A monitor with real threads, and probes that the test defines. Its clock stands still during a run, so no run is late
 * because it had to wait for a CPU.
 */
final class MonitorBench implements AutoCloseable {
    final HealthMonitor monitor;
    final BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();

    /** How many probes were created. */
    final AtomicInteger created = new AtomicInteger();

    /** How many results were counted. */
    final AtomicInteger counted = new AtomicInteger();

    volatile Consumer<VipChange> listener;

    /** Time passes although this many runs are under way. */
    volatile int hanging;

    private final AtomicLong nanos = new AtomicLong();
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    private final Map<HealthCheck, Probe> probes = new ConcurrentHashMap<>();
    private final Map<HealthCheck, AtomicInteger> runs = new ConcurrentHashMap<>();
    private final BlockingQueue<VipChange> changes = new LinkedBlockingQueue<>();

    MonitorBench(boolean execAllowed) {
        listener = changes::add;
        monitor = monitor(execAllowed, this::scripted);
        start();
    }

    /** A monitor with real probes. */
    MonitorBench(Function<HealthCheck, Probe> factory) {
        listener = changes::add;
        monitor = monitor(true, factory);
        start();
    }

    private MonitorBench() {
        listener = changes::add;
        monitor = monitor(true, this::scripted);
    }

    static MonitorBench notStarted() {
        return new MonitorBench();
    }

    private void start() {
        monitor.start();
        var unused = ticks.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        synchronized (monitor) {
            if (monitor.runsUnderWay() <= hanging) {
                nanos.addAndGet(Duration.ofMillis(10).toNanos());
                monitor.notifyAll();
            }
        }
    }

    void update(Map<String, List<HealthCheck>> vips) {
        monitor.update(vips);
    }

    /** From now on runs {@code probe} for this check. */
    void probe(HealthCheck check, Probe probe) {
        probes.put(check, probe);
    }

    int runs(HealthCheck check) {
        return counter(check).get();
    }

    /** Waits until this many runs have started. */
    void awaitRuns(HealthCheck check, int count) {
        await(count + " runs", () -> runs(check) >= count);
    }

    /** Waits until this many results were counted. */
    void awaitCounted(int count) {
        await(count + " results", () -> counted.get() >= count);
    }

    private static void await(String what, BooleanSupplier holds) {
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!holds.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("30 s for " + what).isNegative();
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** The next change, without the time of a failure: that differs from run to run. */
    VipChange next() throws InterruptedException {
        VipChange change = changes.poll(30, TimeUnit.SECONDS);
        if (change == null) {
            throw new AssertionError("no change within 30 s; faults: " + faults);
        }
        return new VipChange(change.vip(), change.before(), change.after(), change.reason());
    }

    VipHealthStatus report(String vip) {
        return monitor.report().vips().stream()
                .filter(report -> report.vip().equals(vip))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no report of " + vip));
    }

    void assertNoMore() {
        assertThat(changes).isEmpty();
        assertThat(faults).isEmpty();
    }

    private HealthMonitor monitor(boolean execAllowed, Function<HealthCheck, Probe> factory) {
        return new HealthMonitor(
                new CheckPolicy("n1", execAllowed ? AllowedCommands.ANY : AllowedCommands.NONE),
                factory,
                change -> listener.accept(change),
                (kind, outcome, took) -> counted.incrementAndGet(),
                nanos::get,
                InstantSource.system(),
                new Random(1),
                faults::add);
    }

    private Probe scripted(HealthCheck check) {
        created.incrementAndGet();
        return () -> {
            counter(check).incrementAndGet();
            Probe probe = probes.get(check);
            if (probe == null) {
                throw new AssertionError("no probe for " + check);
            }
            return probe.run();
        };
    }

    private AtomicInteger counter(HealthCheck check) {
        return runs.computeIfAbsent(check, c -> new AtomicInteger());
    }

    @Override
    public void close() {
        ticks.close();
        monitor.close();
    }
}
