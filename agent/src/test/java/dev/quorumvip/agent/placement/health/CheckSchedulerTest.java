package dev.quorumvip.agent.placement.health;

import static dev.quorumvip.agent.placement.health.SchedulerBench.BAD;
import static dev.quorumvip.agent.placement.health.SchedulerBench.GOOD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.VipHealthStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckSchedulerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final CheckTiming EACH_SECOND = new CheckTiming(SECOND, millis(500), 3, 2, Duration.ZERO);

    private final HealthCheck check = TestChecks.tcp("primary", EACH_SECOND);
    private final SchedulerBench bench = new SchedulerBench();

    @Test
    void passesSoonAfterTheFirstSuccess() {
        bench.answers.put(check, GOOD);
        bench.update(Map.of("db", List.of(check)));
        bench.advance(millis(199));
        assertThat(bench.vipChanges).isEmpty();
        bench.advance(millis(1));
        assertThat(bench.vipChanges).containsExactly("200 db UNKNOWN PASSING (primary: HTTP 200, 2 times in a row)");
        bench.advance(Duration.ofSeconds(3));
        assertThat(bench.begun.get(check))
                .containsExactly(millis(0), millis(200), millis(1200), millis(2200), millis(3200));
        assertThat(bench.vipChanges).hasSize(1);
    }

    @Test
    void failsFromTheStartOnlyAfterWholeIntervals() {
        bench.answers.put(check, BAD);
        bench.update(Map.of("db", List.of(check)));
        bench.advance(Duration.ofSeconds(10));
        assertThat(bench.vipChanges).containsExactly("2000 db UNKNOWN FAILING (primary: HTTP 500, 3 times in a row)");
    }

    @Test
    void retriesSoonAfterAFailureUntilTheCheckFails() {
        HealthCheck retried = TestChecks.tcp("primary", TestChecks.retryingAfter(millis(50)));
        bench.answers.put(retried, GOOD);
        bench.update(Map.of("db", List.of(retried)));
        bench.advance(SECOND);
        bench.answers.put(retried, BAD);
        bench.advance(millis(1500));
        assertThat(bench.begun.get(retried))
                .containsExactly(millis(0), millis(200), millis(1200), millis(1250), millis(1300), millis(2300));
        assertThat(bench.vipChanges).endsWith("1300 db PASSING FAILING (primary: HTTP 500, 3 times in a row)");
    }

    @Test
    void oneLateRunIsOneFailureDespiteRetries() {
        HealthCheck retried = TestChecks.tcp("primary", TestChecks.retryingAfter(millis(10)));
        bench.update(Map.of("db", List.of(retried)));
        bench.advance(millis(900));
        assertThat(bench.report("db").checks().getFirst().failed()).isEqualTo(1);
        bench.answer(retried, GOOD);
        bench.advance(millis(10));
        assertThat(bench.begun.get(retried)).containsExactly(millis(0), millis(910));
    }

    @Test
    void datesAFailureMidwayBetweenTheLastSuccessAndTheFirstFailure() {
        passing();
        bench.answers.put(check, ProbeResult.failed("HTTP 500", Duration.ZERO));
        bench.advance(Duration.ofSeconds(20));
        assertThat(bench.downFor).containsExactly(millis(2_500));
    }

    @Test
    void reportsEachChangeOnce() {
        passing();
        bench.answers.put(check, BAD);
        bench.advance(Duration.ofSeconds(20));
        bench.answers.put(check, GOOD);
        bench.advance(Duration.ofSeconds(20));
        assertThat(bench.vipChanges)
                .containsExactly(
                        "3200 db PASSING FAILING (primary: HTTP 500, 3 times in a row)",
                        "22200 db FAILING PASSING (primary: HTTP 200, 2 times in a row)");
        assertThat(bench.checkChanges)
                .containsExactly(
                        "primary PASSING FAILING (HTTP 500, 3 times in a row)",
                        "primary FAILING PASSING (HTTP 200, 2 times in a row)");
    }

    @Test
    void sharedCheckIsRunOnceForAll() {
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        for (int i = 0; i < 1_000; i++) {
            vips.put("vip" + i, List.of(TestChecks.tcp("primary", EACH_SECOND)));
        }
        bench.answers.put(check, GOOD);
        bench.update(vips);
        bench.advance(Duration.ofSeconds(10));
        assertThat(bench.begun).containsOnlyKeys(check);
        assertThat(bench.begun.get(check)).hasSize(11);
        assertThat(bench.vipChanges).hasSize(1_000).allMatch(change -> change.contains(" UNKNOWN PASSING "));
        assertThat(bench.checkChanges).hasSize(1);
    }

    @Test
    void everyCheckOfAVipHasToPass() {
        HealthCheck other = TestChecks.tcp("disk", EACH_SECOND);
        bench.answers.put(check, GOOD);
        bench.update(Map.of("db", List.of(check, other)));
        bench.advance(millis(400));
        assertThat(bench.vipChanges).isEmpty();
        assertThat(bench.report("db").reason()).isEqualTo("disk: no result yet");
        bench.answer(other, GOOD);
        bench.advance(SECOND);
        assertThat(bench.vipChanges).containsExactly("600 db UNKNOWN PASSING (all 2 checks pass)");
        bench.answers.put(other, BAD);
        bench.advance(Duration.ofSeconds(5));
        assertThat(bench.vipChanges)
                .hasSize(2)
                .last()
                .asString()
                .endsWith("db PASSING FAILING (disk: HTTP 500, 3 times in a row)");
    }

    @Test
    void vipWithoutChecksPassesAtOnce() {
        bench.update(Map.of("db", List.of()));
        assertThat(bench.vipChanges).containsExactly("0 db UNKNOWN PASSING (no health checks)");
        assertThat(bench.scheduler.nextNanos()).isEmpty();
    }

    @Test
    void waitsForTheStartDelay() {
        HealthCheck late = TestChecks.tcp("late", new CheckTiming(SECOND, SECOND, 3, 2, Duration.ofSeconds(30)));
        bench.answers.put(late, GOOD);
        bench.update(Map.of("db", List.of(late)));
        bench.advance(Duration.ofSeconds(31));
        assertThat(bench.begun.get(late)).startsWith(Duration.ofSeconds(30), millis(30_200));
        assertThat(bench.vipChanges).hasSize(1).first().asString().startsWith("30200 db UNKNOWN PASSING");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void spreadsChecksThatStartTogether(long seed) {
        SchedulerBench spread = new SchedulerBench(new Random(seed));
        runFailing(spread, 1_000, i -> TestChecks.tcp("check" + i, EACH_SECOND));

        Map<Long, Integer> inTenMillis = new HashMap<>();
        spread.begun
                .values()
                .forEach(times -> inTenMillis.merge(times.getFirst().toMillis() / 10, 1, Integer::sum));
        assertThat(inTenMillis).hasSizeGreaterThan(90);
        assertThat(inTenMillis.values()).allMatch(runs -> runs < 40);
        Map<Duration, Long> batches = lastRuns(spread);
        assertThat(batches).hasSize(40);
        assertThat(batches.values()).allMatch(runs -> runs < 50);

        // After a pause of the process, all are due immediately. After that they are spread as before.
        spread.begun.clear();
        spread.jump(Duration.ofMinutes(1));
        spread.advance(SECOND);
        spread.begun.values().forEach(times -> assertThat(times).hasSize(2));
        assertThat(lastRuns(spread).values()).containsExactlyInAnyOrderElementsOf(batches.values());
    }

    @ParameterizedTest
    @CsvSource({"32, 200", "128, 200", "129, 100", "257, 50", "1000, 25"})
    void manyChecksMoveOnceToAnEarlierBatchAndThenKeepTheirInterval(int count, int gapMillis) {
        SchedulerBench many = new SchedulerBench(new Random(1));
        runFailing(many, count, i -> TestChecks.tcp("check" + i, EACH_SECOND));

        Duration batch = lastRuns(many).keySet().iterator().next();
        assertThat(many.begun.values()).hasSize(count).allSatisfy(times -> {
            assertThat(times.get(1).minus(times.get(0))).isBetween(SECOND.minusMillis(gapMillis), SECOND);
            assertThat(times.get(3).minus(times.get(2))).isEqualTo(SECOND);
            assertThat(times.getLast().minus(batch).toNanos()
                            % millis(gapMillis).toNanos())
                    .isZero();
        });
    }

    @Test
    void fewChecksProgramsAndOtherIntervalsKeepTheirOwnTimes() {
        CheckTiming odd = TestChecks.every(millis(1_100), 3, 2);
        expectOwnTimes(CheckBatches.FROM_CHECKS - 1, i -> TestChecks.tcp("check" + i, EACH_SECOND));
        expectOwnTimes(100, i -> TestChecks.exec(EACH_SECOND, "/bin/check" + i));
        expectOwnTimes(100, i -> TestChecks.tcp("check" + i, odd));
    }

    private static void expectOwnTimes(int count, IntFunction<HealthCheck> checks) {
        SchedulerBench apart = new SchedulerBench(new Random(1));
        runFailing(apart, count, checks);
        assertThat(apart.begun)
                .hasSize(count)
                .allSatisfy((each, times) -> assertThat(times.get(1).minus(times.get(0)))
                        .isEqualTo(each.timing().interval()));
    }

    /** Runs checks for five seconds. They fail, because a first success would be confirmed by an early run. */
    private static void runFailing(SchedulerBench on, int count, IntFunction<HealthCheck> checks) {
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        for (int i = 0; i < count; i++) {
            on.answers.put(checks.apply(i), BAD);
            vips.put("vip" + i, List.of(checks.apply(i)));
        }
        on.update(vips);
        on.advance(Duration.ofSeconds(5));
    }

    /** How many checks began their last run at each time. */
    private static Map<Duration, Long> lastRuns(SchedulerBench of) {
        return of.begun.values().stream().collect(Collectors.groupingBy(List::getLast, Collectors.counting()));
    }

    @Test
    void lateRunFailsAtItsTimeoutAndAtEachIntervalAndIsNotRunTwice() {
        passing();
        bench.answers.remove(check);
        bench.advance(Duration.ofSeconds(1).plus(millis(500)));
        assertThat(bench.report("db").checks().getFirst().failed()).isZero();
        bench.advance(CheckScheduler.GRACE);
        assertThat(bench.report("db").checks().getFirst().lastResult()).isEqualTo("no answer within 500 ms");
        bench.advance(Duration.ofSeconds(10));

        assertThat(bench.underWay).hasSize(1);
        assertThat(bench.begun.get(check)).hasSize(3);
        assertThat(bench.vipChanges)
                .containsExactly("3200 db PASSING FAILING (primary: the previous run has not ended, 3 times in a row)");

        // The late result does not count, but its reason replaces the other one. Then the check continues.
        long failed = bench.report("db").checks().getFirst().failed();
        bench.finish(bench.underWay.getFirst(), ProbeResult.failed("connection reset", Duration.ofSeconds(11)));
        CheckStatus report = bench.report("db").checks().getFirst();
        assertThat(report.failed()).isEqualTo(failed);
        assertThat(report.lastResult()).isEqualTo("connection reset");
        bench.answers.put(check, GOOD);
        bench.advance(Duration.ofSeconds(2));
        assertThat(bench.vipChanges).hasSize(2);
    }

    @Test
    void nextRunFollowsImmediatelyAfterOneThatTakesTheWholeInterval() {
        HealthCheck tight = TestChecks.tcp("tight", TestChecks.every(SECOND, 3, 2));
        bench.update(Map.of("db", List.of(tight)));
        for (int i = 0; i < 3; i++) {
            bench.advance(SECOND);
            bench.finish(bench.underWay.getFirst(), ProbeResult.timedOut(SECOND, SECOND));
        }
        assertThat(bench.begun.get(tight)).containsExactly(millis(0), millis(1000), millis(2000), millis(3000));
        assertThat(bench.vipChanges)
                .containsExactly("3000 db UNKNOWN FAILING (tight: no answer within 1000 ms, 3 times in a row)");
    }

    @Test
    void lateSuccessCountsAsFailure() {
        passing();
        bench.answers.put(check, ProbeResult.passed("HTTP 200", millis(501)));
        bench.advance(Duration.ofSeconds(3));
        assertThat(bench.vipChanges)
                .containsExactly("3200 db PASSING FAILING (primary: no answer within 500 ms, 3 times in a row)");

        // A success that comes after the timeout was counted changes nothing.
        bench.answers.remove(check);
        bench.advance(Duration.ofSeconds(2));
        bench.finish(bench.underWay.getFirst(), GOOD);
        assertThat(bench.report("db").checks().getFirst().lastResult()).isNotEqualTo(GOOD.reason());
    }

    @Test
    void limitsSimultaneousRunsAndCountsTheTimeoutFromTheRealStart() {
        List<HealthCheck> scripts = new ArrayList<>();
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            HealthCheck script = new ExecCheck("script" + i, List.of("/bin/true"), EACH_SECOND);
            scripts.add(script);
            vips.put("vip" + i, List.of(script));
        }
        bench.update(vips);
        assertThat(bench.underWay).hasSize(2);
        bench.finish(bench.underWay.getFirst(), GOOD);
        assertThat(bench.underWay).hasSize(2);

        // Two runs are slow, so the last two waiting runs start.
        bench.advance(CheckScheduler.STARTING);
        assertThat(bench.begun.keySet()).containsExactlyInAnyOrderElementsOf(scripts);
        assertThat(bench.underWay).hasSize(4);
        bench.advance(millis(420));
        assertThat(bench.counted).containsExactly("EXEC PASSED 3", "EXEC TIMED_OUT 520", "EXEC TIMED_OUT 520");
        // The timeout of the two that had to wait counts from their real start.
        bench.advance(millis(99));
        assertThat(bench.counted).filteredOn(c -> c.endsWith(" 520")).hasSize(2);
        bench.advance(millis(1));
        assertThat(bench.counted).filteredOn(c -> c.endsWith(" 520")).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void checksThatHangDelayNoOtherVip(boolean programs) {
        CheckTiming patient = new CheckTiming(Duration.ofMinutes(1), Duration.ofMinutes(1), 1, 1, Duration.ZERO);
        BiFunction<String, CheckTiming, HealthCheck> kind =
                programs ? (name, timing) -> new ExecCheck(name, List.of("/bin/true"), timing) : TestChecks::tcp;
        HealthCheck quick = kind.apply("quick", EACH_SECOND);
        Map<String, List<HealthCheck>> vips = new HashMap<>(Map.of("db", List.of(quick)));
        for (int i = 0; i < (programs ? 100 : 300); i++) {
            vips.put("vip" + i, List.of(kind.apply("hangs" + i, patient)));
        }
        bench.answers.put(quick, GOOD);
        bench.update(vips);

        // While they hang for the first time, and after they were killed and have begun again.
        for (int round = 0; round < 2; round++) {
            bench.advance(Duration.ofSeconds(10));
            int before = bench.begun.getOrDefault(quick, List.of()).size();
            bench.advance(Duration.ofSeconds(60));
            assertThat(bench.begun.get(quick)).hasSize(before + 60);
            List.copyOf(bench.underWay)
                    .forEach(run -> bench.finish(run, ProbeResult.timedOut(patient.timeout(), patient.timeout())));
        }
        bench.advance(Duration.ofSeconds(55));
        assertThat(bench.underWay).hasSize(programs ? 64 : 128);
    }

    @Test
    void unchangedChecksContinueWhenOthersChange() {
        passing();
        HealthCheck other = TestChecks.tcp("disk", EACH_SECOND);
        bench.answers.put(other, GOOD);
        bench.advance(millis(500));
        bench.update(Map.of("db", List.of(check), "web", List.of(check, other)));
        bench.advance(Duration.ofSeconds(3));
        assertThat(bench.begun.get(check))
                .containsExactly(millis(0), millis(200), millis(1200), millis(2200), millis(3200));
        assertThat(bench.vipChanges).containsExactly("900 web UNKNOWN PASSING (all 2 checks pass)");

        // A new VIP gets the known state of a check that it shares.
        bench.update(Map.of("db", List.of(check), "new", List.of(check)));
        assertThat(bench.vipChanges)
                .hasSize(2)
                .last()
                .asString()
                .endsWith("new UNKNOWN PASSING (primary: HTTP 200, 2 times in a row)");
        assertThat(bench.scheduler.report()).containsOnlyKeys("db", "new");
    }

    @Test
    void changedCheckRestartsAndRemovedOneStops() {
        passing();
        HealthCheck changed = TestChecks.tcp("primary", new CheckTiming(SECOND, SECOND, 3, 2, Duration.ZERO));
        bench.update(Map.of("db", List.of(changed)));
        assertThat(bench.vipChanges).containsExactly("200 db PASSING UNKNOWN (primary: no result yet)");
        bench.answer(changed, GOOD);
        bench.advance(SECOND);
        assertThat(bench.vipChanges).hasSize(2).last().asString().contains("UNKNOWN PASSING");

        bench.update(Map.of());
        assertThat(bench.scheduler.nextNanos()).isEmpty();
        assertThat(bench.scheduler.report()).isEmpty();
        bench.advance(Duration.ofMinutes(1));
        assertThat(bench.begun.get(check)).hasSize(2);
        assertThat(bench.vipChanges).hasSize(2);
    }

    @Test
    void checkThatIsAddedAgainWaitsForItsLastRun() {
        bench.update(Map.of("db", List.of(check)));
        CheckRun run = bench.underWay.getFirst();
        bench.update(Map.of());
        assertThat(bench.scheduler.takeAbandoned()).containsExactly(run);
        bench.update(Map.of("db", List.of(check)));
        bench.advance(Duration.ofSeconds(5));
        assertThat(bench.underWay).containsExactly(run);

        bench.finish(run, GOOD);
        assertThat(bench.report("db").checks().getFirst().lastResult()).isNull();
        bench.advance(SECOND);
        assertThat(bench.underWay).hasSize(1).doesNotContain(run);
        assertThat(bench.scheduler.takeAbandoned()).isEmpty();
    }

    @Test
    void execCheckFailsAtOnceWhereItIsNotAllowed() {
        SchedulerBench refusing = new SchedulerBench(false);
        HealthCheck script = TestChecks.exec(EACH_SECOND, "/bin/true");
        refusing.answers.put(check, GOOD);
        refusing.update(Map.of("db", List.of(check, script), "web", List.of(check)));
        assertThat(refusing.vipChanges)
                .singleElement()
                .asString()
                .startsWith("0 db UNKNOWN FAILING (script: the command is not allowed on this node: add [");
        refusing.advance(Duration.ofSeconds(10));
        assertThat(refusing.begun).containsOnlyKeys(check);
        assertThat(refusing.vipChanges).hasSize(2).last().asString().contains("web UNKNOWN PASSING");
        CheckStatus report = refusing.report("db").checks().get(1);
        assertThat(report.state()).isEqualTo("FAILING");
        assertThat(report.failed()).isZero();
    }

    @Test
    void mergesChangesThatWereNotTakenYet() {
        CheckScheduler scheduler = bench.scheduler;
        scheduler.update(Map.of("db", List.of()), bench.now());
        scheduler.update(Map.of("db", List.of(check)), bench.now());
        assertThat(scheduler.takeVipChanges()).as("there and back").isEmpty();

        scheduler.update(Map.of("web", List.of()), bench.now());
        scheduler.update(Map.of(), bench.now());
        assertThat(scheduler.takeVipChanges()).as("gone").isEmpty();
    }

    @Test
    void reportsTheCurrentResults() {
        passing();
        bench.answers.put(check, BAD);
        bench.advance(SECOND);
        VipHealthStatus report = bench.report("db");
        assertThat(report)
                .isEqualTo(new VipHealthStatus(
                        "db",
                        "PASSING",
                        Instant.EPOCH.plusMillis(200),
                        "primary: HTTP 200, 2 times in a row",
                        List.of(new CheckStatus(
                                "primary",
                                "tcp",
                                "PASSING",
                                Instant.EPOCH.plusMillis(200),
                                "HTTP 500",
                                Instant.EPOCH.plusMillis(1200),
                                2,
                                1,
                                null))));
        assertThat(bench.counted).containsExactly("TCP PASSED 3", "TCP PASSED 3", "TCP FAILED 4");
    }

    @Test
    void refusesASecondResult() {
        bench.update(Map.of("db", List.of(check)));
        CheckRun run = bench.underWay.getFirst();
        bench.finish(run, GOOD);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> bench.scheduler.finished(run, GOOD, bench.now()))
                .withMessageContaining("not under way");
    }

    /** Lets {@code db} pass at 200 ms, and forgets that change. */
    private void passing() {
        bench.answers.put(check, GOOD);
        bench.update(Map.of("db", List.of(check)));
        bench.advance(millis(200));
        assertThat(bench.vipChanges).hasSize(1);
        bench.vipChanges.clear();
        bench.checkChanges.clear();
    }

    private static Duration millis(long millis) {
        return Duration.ofMillis(millis);
    }
}
