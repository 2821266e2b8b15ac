package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.placement.health.CheckRun;
import dev.quorumvip.agent.placement.health.CheckRunner;
import dev.quorumvip.agent.placement.health.CheckScheduler;
import dev.quorumvip.agent.placement.health.CheckScheduler.CheckChange;
import dev.quorumvip.agent.placement.health.CheckScheduler.HealthMetrics;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.placement.health.Moment;
import dev.quorumvip.agent.placement.health.Probe;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.api.HealthReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks of all VIPs of this node and reports changes. Each run has its own virtual thread. {@link CheckScheduler}
 * decides when runs start and what their results mean.
 *
 * <p>This class is thread-safe.
 */
public final class HealthMonitor implements EligibilityReporter.Checks, CheckRunner, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HealthMonitor.class);

    /** How long {@link #close} waits for running checks and for the listener. */
    private static final Duration CLOSE_WITHIN = Duration.ofSeconds(2);

    private final CheckScheduler scheduler;
    private final Function<HealthCheck, Probe> factory;
    private final Consumer<VipChange> listener;
    private final MonotonicClock clock;
    private final InstantSource wall;
    private final Consumer<Throwable> faults;
    private final Thread thread = Threads.essential("health").unstarted(this::run);
    private final Map<HealthCheck, Probe> probes = new HashMap<>();
    private final Map<CheckRun, Thread> underWay = new HashMap<>();
    private Map<String, List<HealthCheck>> checked = Map.of();
    private final Set<Thread> trials = new HashSet<>();
    private CheckPolicy policy;
    private boolean closed;

    /**
     * @param policy which checks this node runs
     * @param factory creates the probe for each check, which must not connect or load anything before it runs
     * @param listener receives changes in order on the monitor's thread; no checks start while it runs
     * @param clock measures all times
     * @param wall the time of day, for display only
     * @param random staggers checks that start together
     * @param faults receives any exception from the listener or the monitor itself. No check runs after that
     */
    public HealthMonitor(
            CheckPolicy policy,
            Function<HealthCheck, Probe> factory,
            Consumer<VipChange> listener,
            HealthMetrics metrics,
            MonotonicClock clock,
            InstantSource wall,
            RandomGenerator random,
            Consumer<Throwable> faults) {
        this.scheduler = new CheckScheduler(policy, metrics, random);
        this.policy = policy;
        this.factory = factory;
        this.listener = listener;
        this.clock = clock;
        this.wall = wall;
        this.faults = faults;
    }

    /** Starts the monitor's thread, unless it has already been started. */
    public synchronized void start() {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    /**
     * Replaces the set of VIPs to check. Unchanged checks continue unaffected.
     *
     * @param vips the checks of each VIP, by VIP name. A VIP without checks is healthy
     */
    public synchronized void update(Map<String, List<HealthCheck>> vips) {
        checked = vips;
        scheduler.update(vips, now());
        probes.keySet().removeIf(check -> !scheduler.watches(check));
        for (CheckRun run : scheduler.takeAbandoned()) {
            Thread runner = underWay.get(run);
            if (runner != null) {
                runner.interrupt();
            }
        }
        notifyAll();
    }

    /** Replaces the policy. Checks that become allowed or refused are restarted; the others continue. */
    public synchronized void use(CheckPolicy policy) {
        this.policy = policy;
        scheduler.use(policy);
        update(checked);
    }

    /** Like {@link #update}, and starts the monitor once there is a check. */
    @Override
    public void watch(Map<String, List<HealthCheck>> vips) {
        if (!vips.isEmpty()) {
            start();
        }
        update(vips);
    }

    @Override
    public Optional<CheckRunner> runner() {
        return Optional.of(this);
    }

    @Override
    public synchronized CheckPolicy policy() {
        return policy;
    }

    @Override
    public synchronized void runOnce(HealthCheck check, Consumer<ProbeResult> then) {
        Probe probe = factory.apply(check);
        Thread runner = Threads.task("health-trial")
                .unstarted(() -> check(check, probe, ended -> {
                    synchronized (this) {
                        trials.remove(Thread.currentThread());
                    }
                    then.accept(ended);
                }));
        trials.add(runner);
        runner.start();
    }

    /** See {@link CheckScheduler#expedite}. */
    public synchronized boolean expedite(String vip, String check) {
        notifyAll();
        return scheduler.expedite(vip, check, now());
    }

    /** The current health of all VIPs, sorted by name. */
    public synchronized HealthReport report() {
        return new HealthReport(List.copyOf(scheduler.report().values()));
    }

    synchronized int runsUnderWay() {
        return underWay.size();
    }

    /** Stops all checks, and kills running check commands. Waits at most two seconds for running checks and for the listener. */
    @Override
    public void close() {
        List<Thread> running;
        synchronized (this) {
            closed = true;
            running = Stream.concat(underWay.values().stream(), trials.stream()).toList();
            running.forEach(Thread::interrupt);
            notifyAll();
        }
        long end = System.nanoTime() + CLOSE_WITHIN.toNanos();
        awaitEnd(List.of(thread), end);
        awaitEnd(running, end);
    }

    private static void awaitEnd(Collection<Thread> threads, long endNanos) {
        try {
            for (Thread thread : threads) {
                if (thread != Thread.currentThread() && thread.getState() != Thread.State.NEW) {
                    thread.join(Duration.ofNanos(Math.max(1, endNanos - System.nanoTime())));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            boolean more = true;
            while (more) {
                more = turn();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            faults.accept(e);
        }
    }

    /**
     * Starts runs that are due and reports changes. If there is neither, waits for work.
     *
     * @return false after {@link #close}
     */
    private boolean turn() throws InterruptedException {
        List<VipChange> vips;
        List<CheckChange> checks;
        synchronized (this) {
            if (closed) {
                return false;
            }
            List<CheckRun> runs = scheduler.start(now());
            runs.forEach(this::launch);
            checks = scheduler.takeCheckChanges();
            vips = scheduler.takeVipChanges();
            if (runs.isEmpty() && checks.isEmpty() && vips.isEmpty()) {
                OptionalLong next = scheduler.nextNanos();
                TimeUnit.NANOSECONDS.timedWait(
                        this, next.isPresent() ? next.getAsLong() - clock.nanos() : Long.MAX_VALUE);
            }
        }
        checks.forEach(HealthMonitor::report);
        vips.forEach(listener);
        return true;
    }

    private void launch(CheckRun run) {
        Probe probe = probes.computeIfAbsent(run.check(), factory);
        Thread runner = Threads.task("health-" + run.number())
                .unstarted(() -> check(run.check(), probe, result -> finished(run, result)));
        underWay.put(run, runner);
        runner.start();
    }

    private void check(HealthCheck check, Probe probe, Consumer<ProbeResult> ended) {
        long begun = clock.nanos();
        ProbeResult result = ProbeResult.failed("the check had an internal error", Duration.ZERO);
        try {
            result = probe.run();
        } catch (InterruptedException e) {
            // The result is no longer needed: the check was removed, or the monitor is being closed.
            result = ProbeResult.failed("the check was cancelled", Duration.ofNanos(clock.nanos() - begun));
        } catch (RuntimeException e) {
            log.atWarn().addKeyValue("check", check.name()).setCause(e).log("a health check had an internal error");
            result = ProbeResult.failed(
                    "the check had an internal error (see the agent's log)", Duration.ofNanos(clock.nanos() - begun));
        } finally {
            ended.accept(result);
        }
    }

    private synchronized void finished(CheckRun run, ProbeResult result) {
        underWay.remove(run);
        scheduler.finished(run, result, now());
        notifyAll();
    }

    private Moment now() {
        return new Moment(clock.nanos(), wall.instant());
    }

    private static void report(CheckChange change) {
        log.atInfo()
                .addKeyValue("check", change.check().name())
                .addKeyValue("from", lower(change.before()))
                .addKeyValue("to", lower(change.after()))
                .addKeyValue("reason", change.reason())
                .log("the state of a health check changed");
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
