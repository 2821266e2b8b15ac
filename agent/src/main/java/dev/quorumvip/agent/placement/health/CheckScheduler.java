package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HealthCheck.CheckKind;
import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.VipHealthStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Decides when the checks of a node run, and computes the state of each check and the health of each VIP.
 *
 * <p>It does not run checks itself. The caller must call {@link #start} at the time {@link #nextNanos} and after every other
 * call, start the returned runs, and report each result with {@link #finished}.
 *
 * <ul>
 *   <li>If several VIPs have the same check, it runs once for all of them.
 *   <li>A run without a result at its timeout has failed, regardless of any later result.
 *   <li>A check never runs twice at the same time. If a late run has not ended when the next one is due, that counts as another
 *       failure.
 *   <li>After a failure, a check with a retry interval runs again that long after the run has ended, until it passes or reaches
 *       the failure threshold.
 *   <li>After {@link #expedite}, a check runs more often for a few seconds. Its thresholds stay the same.
 *   <li>The number of concurrent runs is limited. Checks that keep timing out have a limit of their own, so that they delay
 *       no others. The timeout of a queued run begins when the run starts.
 *   <li>The first runs of new checks are staggered over at most their interval, and stay staggered. Many checks run in
 *       {@link CheckBatches}.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class CheckScheduler {
    /** How long to wait after the timeout for the probe's own result, which has a more specific reason. */
    static final Duration GRACE = Duration.ofMillis(20);

    /** The first runs of new checks are staggered by this much per check: 1,000 checks start over one second. */
    static final Duration SPREAD_PER_CHECK = Duration.ofMillis(1);

    /** A program that runs for longer than this presumably waits, and leaves the CPU to the next one. */
    static final Duration STARTING = Duration.ofMillis(100);

    /** The maximum number of exec checks that are starting, which needs CPU time. */
    private static final int MAX_STARTING = 8;

    private record Alarm(long atNanos, ScheduledCheck watch, Consumer<Moment> rings) {}

    private CheckPolicy policy;
    private final HealthMetrics metrics;
    private final RandomGenerator random;
    // A run over TLS needs some 30 KB. A program needs a thread, and its processes count towards the unit's TasksMax.
    private final RunQueue network = new RunQueue(384);
    private final RunQueue hangingNetwork = new RunQueue(128);
    private final RunQueue exec;
    private final RunQueue hangingExec = new RunQueue(64);

    private final Map<HealthCheck, ScheduledCheck> watches = new LinkedHashMap<>();
    private final Map<HealthCheck, CheckRun> activeRuns = new HashMap<>();
    private final ExpeditedChecks expedited = new ExpeditedChecks();
    private final SortedMap<String, WatchedVip> vips = new TreeMap<>();
    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>((a, b) -> Long.signum(a.atNanos() - b.atNanos()));

    private final Map<String, VipChange> vipChanges = new LinkedHashMap<>();
    private final List<CheckChange> checkChanges = new ArrayList<>();
    private final List<CheckRun> abandoned = new ArrayList<>();
    private long runs;

    /**
     * @param policy which checks this node runs
     * @param random staggers the first runs
     */
    public CheckScheduler(CheckPolicy policy, HealthMetrics metrics, RandomGenerator random) {
        this(policy, metrics, random, MAX_STARTING);
    }

    CheckScheduler(CheckPolicy policy, HealthMetrics metrics, RandomGenerator random, int maxStarting) {
        this.policy = policy;
        this.metrics = metrics;
        this.random = random;
        this.exec = new RunQueue(maxStarting, 128);
    }

    /**
     * Replaces the set of VIPs to check. Unchanged checks continue unaffected.
     *
     * @param wanted the checks of each VIP, by VIP name. A VIP without checks is healthy
     */
    public void update(Map<String, List<HealthCheck>> wanted, Moment now) {
        Set<HealthCheck> needed = new LinkedHashSet<>();
        wanted.values().forEach(needed::addAll);
        needed.removeIf(check -> !policy.appliesTo(check));
        dropAllBut(needed);
        needed.removeAll(watches.keySet());
        needed.forEach(check -> begin(check, needed.size(), now));
        assignVips(wanted, now);
    }

    /** Replaces the policy, and drops the checks that become allowed or refused. Call {@link #update} next. */
    public void use(CheckPolicy next) {
        Set<HealthCheck> unaffected = new LinkedHashSet<>(watches.keySet());
        unaffected.removeIf(check -> !policy.refusal(check).equals(next.refusal(check)));
        dropAllBut(unaffected);
        policy = next;
    }

    /**
     * Runs a check more often for a few seconds, because its result is about to change.
     *
     * @return false if this node does not run such a check for the VIP
     */
    public boolean expedite(String vip, String check, Moment now) {
        Optional<ScheduledCheck> found = Optional.ofNullable(vips.get(vip)).stream()
                .flatMap(watched -> watched.checks.stream())
                .filter(watch -> watch.runs() && watch.check.name().equals(check))
                .findFirst();
        found.ifPresent(watch -> {
            expedited.add(watch, now);
            // Otherwise the end of a run schedules the next one. This also keeps a start delay.
            if (watch.hasResult() && !activeRuns.containsKey(watch.check)) {
                advance(watch, now.nanos());
            }
        });
        return found.isPresent();
    }

    /** The latest time at which to call {@link #start}; empty if nothing is due. */
    public OptionalLong nextNanos() {
        return alarms.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(alarms.element().atNanos());
    }

    /** Counts late runs as failures, and returns the runs to start now. */
    public List<CheckRun> start(Moment now) {
        while (!alarms.isEmpty() && alarms.element().atNanos() - now.nanos() <= 0) {
            alarms.remove().rings().accept(now);
        }
        List<CheckRun> begun = new ArrayList<>();
        for (RunQueue queue : List.of(network, exec, hangingNetwork, hangingExec)) {
            for (Optional<ScheduledCheck> next = queue.next(); next.isPresent(); next = queue.next()) {
                begun.add(launch(next.get(), queue, now));
            }
        }
        return begun;
    }

    /** Records the end of a run. The result counts only if it arrived in time and is still needed. */
    public void finished(CheckRun run, ProbeResult result, Moment now) {
        if (!activeRuns.remove(run.check(), run)) {
            throw new IllegalArgumentException("not under way: " + run.check());
        }
        run.letNextStart();
        if (!run.abandoned && !run.late) {
            count(run.watch, inTime(run.check(), result), now);
        } else if (!run.abandoned && !result.passed()) {
            run.watch.explain(result);
        }
        // If the check was removed and added again in the meantime, this watch differs from the run's.
        ScheduledCheck watch = watches.get(run.check());
        if (watch != null && watch.overdue) {
            watch.overdue = false;
            await(watch);
        } else if (watch != null) {
            // Schedule the retry only now, because a retry during a late run would count as another failure.
            watch.retryAfter().ifPresent(interval -> advance(watch, now.nanos() + interval.toNanos()));
            expedited.pause(watch, now).ifPresent(pause -> advance(watch, now.nanos() + pause.toNanos()));
        }
    }

    /** The VIP health changes since the last call; at most one for each VIP. */
    public List<VipChange> takeVipChanges() {
        return taken(vipChanges.values());
    }

    /** The check state changes since the last call. */
    public List<CheckChange> takeCheckChanges() {
        return taken(checkChanges);
    }

    /** The runs that became unnecessary since the last call. They may be cancelled. */
    public List<CheckRun> takeAbandoned() {
        return taken(abandoned);
    }

    /** Whether any VIP has this check. */
    public boolean watches(HealthCheck check) {
        return watches.containsKey(check);
    }

    /** The health of all VIPs, by name. */
    public SortedMap<String, VipHealthStatus> report() {
        Map<ScheduledCheck, CheckStatus> checks = new HashMap<>();
        SortedMap<String, VipHealthStatus> report = new TreeMap<>();
        vips.forEach((name, vip) -> report.put(
                name,
                new VipHealthStatus(
                        name,
                        vip.health.name(),
                        vip.since.wall(),
                        vip.reason(),
                        vip.checks.stream()
                                .map(watch -> checks.computeIfAbsent(watch, ScheduledCheck::report))
                                .toList())));
        return report;
    }

    private static <T> List<T> taken(Collection<T> from) {
        List<T> taken = List.copyOf(from);
        from.clear();
        return taken;
    }

    private void dropAllBut(Set<HealthCheck> needed) {
        watches.values().removeIf(watch -> {
            watch.gone = !needed.contains(watch.check);
            return watch.gone;
        });
        alarms.removeIf(alarm -> alarm.watch().gone);
        activeRuns.values().forEach(active -> {
            if (active.watch.gone && !active.abandoned) {
                active.abandoned = true;
                active.letNextStart();
                abandoned.add(active);
            }
        });
    }

    private void begin(HealthCheck check, int beginning, Moment now) {
        ScheduledCheck watch = new ScheduledCheck(check, policy.refusal(check), now);
        watches.put(check, watch);
        if (watch.runs()) {
            long spread = Math.min(
                    check.timing().interval().toNanos(),
                    SPREAD_PER_CHECK.multipliedBy(beginning).toNanos());
            schedule(watch, now.nanos() + check.timing().startDelay().toNanos() + random.nextLong(spread));
        }
    }

    private void assignVips(Map<String, List<HealthCheck>> wanted, Moment now) {
        vips.keySet().retainAll(wanted.keySet());
        vipChanges.keySet().retainAll(wanted.keySet());
        watches.values().forEach(watch -> watch.vips.clear());
        wanted.forEach((name, checks) -> {
            WatchedVip vip = vips.computeIfAbsent(name, n -> new WatchedVip(n, now));
            vip.checks = checks.stream()
                    .filter(policy::appliesTo)
                    .distinct()
                    .map(check -> Objects.requireNonNull(watches.get(check)))
                    .toList();
            vip.checks.forEach(watch -> watch.vips.add(vip));
            judge(vip, now);
        });
    }

    private void schedule(ScheduledCheck watch, long dueNanos) {
        watch.dueNanos = dueNanos;
        long turn = ++watch.turn;
        alarms.add(new Alarm(dueNanos, watch, now -> {
            if (watch.turn == turn) {
                due(watch, now);
            }
        }));
    }

    private void due(ScheduledCheck watch, Moment now) {
        long interval = watch.check.timing().interval().toNanos();
        // The next run is due a whole number of intervals after this one was due, even if this one is late. This keeps
        // different checks staggered.
        long missed = (now.nanos() - watch.dueNanos) / interval;
        schedule(watch, CheckBatches.align(watch.dueNanos + (missed + 1) * interval, watch.check, watches.size()));
        CheckRun active = activeRuns.get(watch.check);
        if (active == null) {
            await(watch);
        } else if (active.late) {
            count(
                    watch,
                    new ProbeResult(
                            ProbeOutcome.TIMED_OUT,
                            "the previous run has not ended",
                            watch.check.timing().timeout()),
                    now);
        } else {
            watch.overdue = true;
        }
    }

    private void await(ScheduledCheck watch) {
        if (!watch.waiting) {
            boolean program = watch.check.kind() == CheckKind.EXEC;
            RunQueue usual = program ? exec : network;
            RunQueue hanging = program ? hangingExec : hangingNetwork;
            (watch.hangs() ? hanging : usual).await(watch);
        }
    }

    private CheckRun launch(ScheduledCheck watch, RunQueue queue, Moment now) {
        CheckRun run = new CheckRun(++runs, watch, queue);
        activeRuns.put(watch.check, run);
        long deadline = now.nanos() + watch.check.timing().timeout().plus(GRACE).toNanos();
        alarms.add(new Alarm(deadline, watch, at -> timedOut(run, at)));
        if (queue.paces()) {
            alarms.add(new Alarm(now.nanos() + STARTING.toNanos(), watch, at -> run.started()));
        }
        return run;
    }

    private void timedOut(CheckRun run, Moment now) {
        boolean underWay = activeRuns.get(run.check()) == run;
        if (underWay && !run.late) {
            run.late = true;
            run.letNextStart();
            Duration timeout = run.check().timing().timeout();
            count(run.watch, ProbeResult.timedOut(timeout, timeout.plus(GRACE)), now);
        }
    }

    private static ProbeResult inTime(HealthCheck check, ProbeResult result) {
        Duration timeout = check.timing().timeout();
        boolean late = result.passed() && result.took().compareTo(timeout) > 0;
        return late ? ProbeResult.timedOut(timeout, result.took()) : result;
    }

    private void count(ScheduledCheck watch, ProbeResult result, Moment now) {
        metrics.ran(watch.check.kind(), result.outcome(), result.took());
        CheckState before = watch.state();
        if (watch.take(result, now)) {
            checkChanges.add(new CheckChange(watch.check, before, watch.state(), watch.verdict()));
            watch.vips.forEach(vip -> judge(vip, now));
        } else if (watch.confirming()) {
            advance(watch, now.nanos() + CheckMachine.CONFIRM_AFTER.toNanos());
        }
    }

    /** Moves the next run to this time, unless it is due earlier. */
    private void advance(ScheduledCheck watch, long dueNanos) {
        if (dueNanos - watch.dueNanos < 0) {
            schedule(watch, dueNanos);
        }
    }

    private void judge(WatchedVip vip, Moment now) {
        VipHealth before = vip.health;
        VipHealth after =
                VipHealth.of(vip.checks.stream().map(ScheduledCheck::state).toList());
        if (after == before) {
            return;
        }
        vip.health = after;
        vip.since = now;
        VipChange unreported = vipChanges.remove(vip.name);
        VipHealth reported = unreported == null ? before : unreported.before();
        if (reported != after) {
            vipChanges.put(vip.name, new VipChange(vip.name, reported, after, vip.reason(), vip.failingSinceNanos()));
        }
    }

    /**
     * The state of a check has changed.
     *
     * @param reason the result that caused the change, and how many times in a row it occurred
     */
    public record CheckChange(HealthCheck check, CheckState before, CheckState after, String reason) {}

    /** Counts the results of checks. Called from several threads; must be fast and must not throw. */
    @FunctionalInterface
    public interface HealthMetrics {
        /** Records the outcome and duration of one run. */
        void ran(CheckKind kind, ProbeOutcome outcome, Duration took);
    }

    /**
     * The health of a VIP on this node has changed. Every VIP starts as {@link VipHealth#UNKNOWN}, which is not reported.
     *
     * @param reason a message for users, such as {@code primary: HTTP 500, 3 times in a row}
     * @param failingSinceNanos if the VIP is now failing, when the application probably stopped working, by the monotonic clock
     */
    public record VipChange(
            String vip, VipHealth before, VipHealth after, String reason, Optional<Long> failingSinceNanos) {
        /** A change without a failure time. */
        public VipChange(String vip, VipHealth before, VipHealth after, String reason) {
            this(vip, before, after, reason, Optional.empty());
        }
    }
}
