package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.placement.health.VipHealth;
import dev.quorumvip.api.CheckStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class HealthMonitorTest {
    private static final ProbeResult GOOD = ProbeResult.passed("good", Duration.ofMillis(1));
    private static final ProbeResult BAD = ProbeResult.failed("bad", Duration.ofMillis(1));

    private static final CheckTiming OFTEN = TestChecks.every(Duration.ofMillis(250), 3, 2);

    private final HealthCheck check = TestChecks.tcp("primary", OFTEN);
    private MonitorBench bench = new MonitorBench(true);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void reportsOnlyChanges() throws Exception {
        bench.probe(check, () -> GOOD);
        bench.update(Map.of("db", List.of(check)));
        assertThat(bench.next())
                .isEqualTo(
                        new VipChange("db", VipHealth.UNKNOWN, VipHealth.PASSING, "primary: good, 2 times in a row"));
        bench.awaitRuns(check, 5);
        bench.probe(check, () -> BAD);
        assertThat(bench.next())
                .isEqualTo(new VipChange("db", VipHealth.PASSING, VipHealth.FAILING, "primary: bad, 3 times in a row"));
        bench.awaitRuns(check, 12);
        bench.probe(check, () -> GOOD);
        assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
        bench.awaitRuns(check, 20);
        bench.assertNoMore();
        assertThat(bench.counted.get()).isGreaterThanOrEqualTo(19);
        CheckStatus report = bench.report("db").checks().getFirst();
        assertThat(report.passed() + report.failed()).isGreaterThanOrEqualTo(19);
        assertThat(report.lastResult()).isEqualTo(GOOD.reason());
    }

    @Test
    void runsSharedCheckOnce() throws Exception {
        bench.probe(check, () -> GOOD);
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        IntStream.range(0, 1_000).forEach(i -> vips.put("vip" + i, List.of(check)));
        bench.update(vips);
        for (int i = 0; i < 1_000; i++) {
            assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
        }
        assertThat(bench.created.get()).isEqualTo(1);
        assertThat(bench.runs(check)).as("not a run for each VIP").isLessThan(2 * 1_000);
    }

    @Test
    void neverRunsACheckTwiceAtOnceAndCountsItAsFailed() throws Exception {
        AtomicInteger atOnce = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        CountDownLatch end = new CountDownLatch(1);
        bench.probe(check, () -> {
            most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
            end.await();
            atOnce.decrementAndGet();
            return GOOD;
        });
        bench.update(Map.of("db", List.of(check)));
        bench.awaitRuns(check, 1);
        bench.hanging = 1;
        assertThat(bench.next())
                .isEqualTo(new VipChange(
                        "db",
                        VipHealth.UNKNOWN,
                        VipHealth.FAILING,
                        "primary: the previous run has not ended, 3 times in a row"));
        assertThat(bench.runs(check)).isEqualTo(1);
        bench.hanging = 0;
        end.countDown();
        assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
        assertThat(most.get()).isEqualTo(1);
    }

    @Test
    void aProbeThatThrowsCountsAsFailed() throws Exception {
        bench.probe(check, () -> {
            throw new IllegalStateException("broken");
        });
        bench.update(Map.of("db", List.of(check)));
        VipChange change = bench.next();
        assertThat(change.after()).isEqualTo(VipHealth.FAILING);
        assertThat(change.reason()).contains("the check had an internal error (see the agent's log)");
        bench.probe(check, () -> GOOD);
        assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
    }

    @Test
    void interruptsRunsThatAreNoLongerNeeded() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        HealthCheck slow = TestChecks.tcp("slow", TestChecks.timeout(Duration.ofSeconds(50)));
        bench.probe(slow, () -> {
            begun.countDown();
            try {
                return new CountDownLatch(1).await(50, TimeUnit.SECONDS) ? GOOD : BAD;
            } catch (InterruptedException e) {
                interrupted.countDown();
                throw e;
            }
        });
        bench.probe(check, () -> GOOD);
        bench.update(Map.of("db", List.of(slow, check)));
        assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
        bench.update(Map.of("db", List.of(check)));
        assertThat(interrupted.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
        assertThat(bench.report("db").checks()).hasSize(1);
    }

    @Test
    void refusesProgramsUnlessTheyAreAllowed() throws Exception {
        bench.close();
        bench = new MonitorBench(false);
        HealthCheck script = TestChecks.exec(OFTEN, "/bin/true");
        bench.update(Map.of("db", List.of(script)));
        assertThat(bench.next())
                .isEqualTo(new VipChange(
                        "db",
                        VipHealth.UNKNOWN,
                        VipHealth.FAILING,
                        "script: "
                                + new CheckPolicy("n1", AllowedCommands.NONE)
                                        .refusal(script)
                                        .orElseThrow()));
        assertThat(bench.created.get()).isZero();
    }

    @Test
    void closesDespiteRunningChecks() throws Exception {
        CountDownLatch begun = new CountDownLatch(2);
        CountDownLatch never = new CountDownLatch(1);
        HealthCheck deaf = TestChecks.tcp("deaf", OFTEN);
        bench.probe(deaf, () -> {
            begun.countDown();
            boolean ended = false;
            while (!ended) {
                try {
                    ended = never.await(1, TimeUnit.MINUTES);
                } catch (InterruptedException e) {
                    // Ignores the interrupt.
                }
            }
            return GOOD;
        });
        bench.probe(check, () -> {
            begun.countDown();
            never.await();
            return GOOD;
        });
        bench.hanging = 1;
        bench.update(Map.of("db", List.of(check, deaf)));
        assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
        bench.monitor.close();
        int runs = bench.runs(check);
        never.countDown();
        bench.monitor.close();
        assertThat(bench.runs(check)).as("nothing begins after the end").isEqualTo(runs);
        assertThat(bench.faults).isEmpty();
    }

    @Test
    void closesWithoutBeingStarted() {
        bench.close();
        MonitorBench idle = MonitorBench.notStarted();
        idle.update(Map.of("db", List.of(check)));
        idle.close();
        assertThat(idle.created.get()).isZero();
    }

    @Test
    void reportsExceptionsOfTheListener() throws Exception {
        bench.listener = change -> {
            throw new IllegalStateException("listener");
        };
        bench.update(Map.of("db", List.of()));
        assertThat(bench.faults.poll(60, TimeUnit.SECONDS)).hasMessage("listener");
    }

    @Test
    void limitsSimultaneousRuns() throws Exception {
        AtomicInteger atOnce = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        CountDownLatch full = new CountDownLatch(384);
        CountDownLatch go = new CountDownLatch(1);
        CheckTiming seldom = new CheckTiming(Duration.ofSeconds(50), Duration.ofSeconds(50), 1, 1, Duration.ZERO);
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        for (int i = 0; i < 400; i++) {
            HealthCheck one = TestChecks.tcp("c" + i, seldom);
            bench.probe(one, () -> {
                most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
                full.countDown();
                go.await();
                atOnce.decrementAndGet();
                return GOOD;
            });
            vips.put("vip" + i, List.of(one));
        }
        bench.hanging = 383;
        bench.update(vips);
        assertThat(full.await(60, TimeUnit.SECONDS)).isTrue();
        bench.hanging = 0;
        go.countDown();
        for (int i = 0; i < 400; i++) {
            assertThat(bench.next().after()).isEqualTo(VipHealth.PASSING);
        }
        assertThat(most.get()).isEqualTo(384);
    }
}
