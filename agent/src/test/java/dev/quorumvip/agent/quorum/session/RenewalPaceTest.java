package dev.quorumvip.agent.quorum.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.testkit.LoopBench;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RenewalPaceTest {
    private final LoopBench bench = new LoopBench();
    private final long start = bench.clock.nanos();
    private final List<Long> sent = new ArrayList<>();
    private final List<Boolean> calms = new ArrayList<>();
    private final RenewalPace pace = new RenewalPace(bench.loop, Duration.ofMillis(100), calm -> {
        sent.add((bench.clock.nanos() - start) / 1_000_000);
        calms.add(calm);
    });

    @AfterEach
    void close() {
        bench.close();
    }

    private void pass(int millis) {
        bench.advance(Duration.ofMillis(millis));
    }

    @Test
    void renewsAtEachIntervalWhileAnAnswerIsMissing() {
        bench.run(pace::renew);
        pass(350);
        assertThat(sent).containsExactly(0L, 100L, 200L, 300L);
    }

    @Test
    void waitsLongerAfterAllHaveAnsweredPromptly() {
        bench.run(pace::renew);
        pass(5);
        bench.run(() -> pace.answered(true));
        pass(400);
        assertThat(sent).as("and not longer again without answers").containsExactly(0L, 140L, 240L, 340L);
    }

    @Test
    void doesNotWaitLongerAfterALateAnswer() {
        bench.run(pace::renew);
        pass(20);
        bench.run(() -> pace.answered(true));
        pass(100);
        assertThat(sent).containsExactly(0L, 100L);
    }

    @Test
    void renewsWithTheLeaderAndWaitsALittleLongerForIt() {
        bench.run(pace::renew);
        pass(45);
        bench.run(pace::leaderRenewed);
        assertThat(sent).as("too soon").containsExactly(0L);
        pass(15);
        bench.run(pace::leaderRenewed);
        assertThat(sent).containsExactly(0L, 60L);
        pass(109);
        assertThat(sent).hasSize(2);
        pass(1);
        assertThat(sent).as("the leader is late").containsExactly(0L, 60L, 170L);
        bench.run(() -> pace.answered(false));
        pass(150);
        assertThat(sent).hasSize(3);
        pass(5);
        assertThat(sent).containsExactly(0L, 60L, 170L, 325L);
    }

    @Test
    void isCalmOnlyWithTheLeaderAndAfterPromptAnswers() {
        bench.run(pace::renew);
        bench.run(() -> pace.answered(false));
        pass(140);
        bench.run(pace::leaderRenewed);
        assertThat(calms).containsExactly(false, true);
        pass(100);
        bench.run(pace::leaderRenewed);
        assertThat(calms).as("no answer").containsExactly(false, true, false);
        bench.run(() -> pace.answered(false));
        pass(160);
        assertThat(calms).as("no leader").containsExactly(false, true, false, false);
    }

    @Test
    void isNotCalmAfterTheAgentWasPaused() {
        bench.run(pace::renew);
        bench.run(() -> pace.answered(false));
        bench.run(() -> {
            bench.clock.advance(Duration.ofMillis(300));
            pace.leaderRenewed();
        });
        assertThat(calms).containsExactly(false, false);
    }
}
