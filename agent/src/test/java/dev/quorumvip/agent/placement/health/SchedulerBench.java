package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HealthCheck.CheckKind;
import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.agent.placement.health.CheckScheduler.HealthMetrics;
import dev.quorumvip.api.VipHealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** A scheduler with a clock that only the test moves. Runs end immediately if the test has set an answer. */
final class SchedulerBench implements HealthMetrics {
    static final ProbeResult GOOD = ProbeResult.passed("HTTP 200", Duration.ofMillis(3));
    static final ProbeResult BAD = ProbeResult.failed("HTTP 500", Duration.ofMillis(4));

    final CheckScheduler scheduler;
    final Map<HealthCheck, ProbeResult> answers = new HashMap<>();

    /** Runs that have no answer yet. */
    final List<CheckRun> underWay = new ArrayList<>();

    /** When each run began, by check. */
    final Map<HealthCheck, List<Duration>> begun = new HashMap<>();

    final List<String> vipChanges = new ArrayList<>();

    /** For each change to failing, how long the application had been down by then. */
    final List<Duration> downFor = new ArrayList<>();

    final List<String> checkChanges = new ArrayList<>();
    final List<String> counted = new ArrayList<>();
    private Duration now = Duration.ZERO;

    SchedulerBench() {
        this(() -> 0L);
    }

    SchedulerBench(RandomGenerator random) {
        this.scheduler = new CheckScheduler(new CheckPolicy("n1", AllowedCommands.ANY), this, random, 2);
    }

    SchedulerBench(boolean execAllowed) {
        this.scheduler = new CheckScheduler(
                new CheckPolicy("n1", execAllowed ? AllowedCommands.ANY : AllowedCommands.NONE), this, () -> 0L, 2);
    }

    /** The time now. The nanoseconds soon overflow, as those of a monotonic clock may. */
    Moment now() {
        return new Moment(Long.MAX_VALUE - 1_000_000 + now.toNanos(), Instant.EPOCH.plus(now));
    }

    void update(Map<String, List<HealthCheck>> vips) {
        scheduler.update(vips, now());
        look();
    }

    /** Answers the current run and all later ones. */
    void answer(HealthCheck check, ProbeResult result) {
        answers.put(check, result);
        for (CheckRun run : List.copyOf(underWay)) {
            if (run.check().equals(check)) {
                finish(run, result);
            }
        }
    }

    void finish(CheckRun run, ProbeResult result) {
        underWay.remove(run);
        scheduler.finished(run, result, now());
        look();
    }

    /** Lets time pass, and calls the scheduler whenever it asks for it. */
    void advance(Duration by) {
        Duration end = now.plus(by);
        long endNanos = now().nanos() + by.toNanos();
        while (scheduler.nextNanos().isPresent() && scheduler.nextNanos().getAsLong() - endNanos <= 0) {
            now = now.plusNanos(Math.max(0, scheduler.nextNanos().getAsLong() - now().nanos()));
            look();
        }
        now = end;
        look();
    }

    /** Lets time pass, and calls the scheduler only at the end, as after a pause of the process. */
    void jump(Duration by) {
        now = now.plus(by);
        look();
    }

    VipHealthStatus report(String vip) {
        VipHealthStatus report = scheduler.report().get(vip);
        if (report == null) {
            throw new AssertionError("no report of " + vip);
        }
        return report;
    }

    private void look() {
        for (List<CheckRun> runs = scheduler.start(now()); !runs.isEmpty(); runs = scheduler.start(now())) {
            for (CheckRun run : runs) {
                begun.computeIfAbsent(run.check(), c -> new ArrayList<>()).add(now);
                underWay.add(run);
                ProbeResult answer = answers.get(run.check());
                if (answer != null) {
                    underWay.remove(run);
                    scheduler.finished(run, answer, now());
                }
            }
        }
        scheduler.takeVipChanges().forEach(change -> {
            vipChanges.add(now.toMillis() + " " + change.vip() + " " + change.before() + " " + change.after() + " ("
                    + change.reason() + ")");
            change.failingSinceNanos().ifPresent(since -> downFor.add(Duration.ofNanos(now().nanos() - since)));
        });
        scheduler
                .takeCheckChanges()
                .forEach(change -> checkChanges.add(change.check().name() + " " + change.before() + " " + change.after()
                        + " (" + change.reason() + ")"));
    }

    @Override
    public void ran(CheckKind kind, ProbeOutcome outcome, Duration took) {
        counted.add(kind + " " + outcome + " " + took.toMillis());
    }
}
