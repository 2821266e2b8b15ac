package dev.quorumvip.agent.placement.health;

import static dev.quorumvip.agent.placement.health.SchedulerBench.BAD;
import static dev.quorumvip.agent.placement.health.SchedulerBench.GOOD;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpeditedChecksTest {
    /** The timing for a Service with externalTrafficPolicy Local. */
    private static final CheckTiming LOCAL = new CheckTiming(ofSeconds(1), ofMillis(500), 2, 1, Duration.ZERO);

    private final SchedulerBench bench = new SchedulerBench();

    private static HealthCheck check(int service) {
        return TestChecks.tcp("check-" + service, LOCAL);
    }

    private void start(int services) {
        Map<String, List<HealthCheck>> vips = new HashMap<>();
        for (int i = 0; i < services; i++) {
            vips.put("vip-" + i, List.of(check(i)));
            bench.answers.put(check(i), GOOD);
        }
        bench.update(vips);
        bench.advance(ofMillis(2_500));
        bench.counted.clear();
    }

    private void expedite(int services) {
        for (int i = 0; i < services; i++) {
            assertThat(bench.scheduler.expedite("vip-" + i, "check-" + i, bench.now()))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 150", "500, 1, 150", "500, 300, 350"})
    void noticesAFailureAndARecoverySoon(int services, int expedited, int withinMillis) {
        start(services);
        expedite(expedited);
        bench.advance(ofMillis(1_201));

        bench.answers.put(check(0), BAD);
        bench.advance(ofMillis(withinMillis));
        assertThat(bench.report("vip-0").health()).isEqualTo("FAILING");

        bench.answers.put(check(0), GOOD);
        bench.advance(ofMillis(withinMillis));
        assertThat(bench.report("vip-0").health()).isEqualTo("PASSING");
    }

    @Test
    void addsAtMostAThousandRunsASecondAndReturnsToTheInterval() {
        start(500);
        expedite(500);
        bench.advance(ExpeditedChecks.WINDOW);
        assertThat(bench.counted).hasSizeBetween(5_000, 5_500);

        bench.counted.clear();
        bench.advance(ofSeconds(10));
        assertThat(bench.counted).hasSize(10 * 500);
    }

    @Test
    void leavesOtherChecksAlone() {
        start(2);
        bench.begun.clear();
        expedite(1);
        bench.advance(ofSeconds(3));

        assertThat(bench.begun.get(check(1))).hasSize(3);
        assertThat(bench.scheduler.expedite("vip-1", "check-0", bench.now())).isFalse();
        assertThat(bench.scheduler.expedite("none", "check-0", bench.now())).isFalse();
    }

    @Test
    void keepsAStartDelay() {
        HealthCheck delayed =
                TestChecks.tcp("check-0", new CheckTiming(ofSeconds(1), ofMillis(500), 2, 1, ofSeconds(30)));
        bench.update(Map.of("vip-0", List.of(delayed)));
        expedite(1);
        bench.advance(ofSeconds(29));

        assertThat(bench.begun).isEmpty();
    }
}
