package dev.quorumvip.agent.quorum.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.testkit.LoopBench;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReporterTest {
    private static final Duration STEP = Duration.ofMillis(100);

    private final LoopBench bench = new LoopBench();
    private final Reporter reporter = new Reporter(bench.loop);

    /** When the report was sent, in milliseconds. */
    private final List<Long> sent = new ArrayList<>();

    private long millis;

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void sendsAChangeAtOnceAndThenLessAndLessOften() {
        start(ReportKind.SEGMENTS);
        pass(20_000);
        report(ReportKind.SEGMENTS, "first");
        assertThat(sent).containsExactly(0L, 100L, 400L, 1_300L, 4_000L, 12_000L, 20_000L);
        sent.clear();
        pass(100);
        report(ReportKind.SEGMENTS, "second");
        pass(100);
        assertThat(sent).containsExactly(20_100L, 20_200L);
    }

    @Test
    void repeatsForAVoterThatMayLackTheReportAndInANewSession() {
        start(ReportKind.ABILITIES);
        pass(5_000);
        sent.clear();
        for (int i = 0; i < 5; i++) {
            bench.run(reporter::repeat);
            pass(100);
        }
        assertThat(sent).as("once for all requests").hasSize(1);
        bench.run(() -> reporter.renewing(2));
        pass(100);
        assertThat(sent).hasSizeGreaterThan(1);
    }

    private void start(ReportKind kind) {
        bench.run(() -> reporter.renewing(1));
        report(kind, "first");
    }

    private void report(ReportKind kind, String content) {
        bench.run(() -> reporter.report(kind, content, () -> sent.add(millis)));
    }

    private void pass(long span) {
        for (long end = millis + span; millis < end; ) {
            millis += STEP.toMillis();
            bench.advance(STEP);
        }
    }
}
