package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailedTasksTest {
    private final SettableClock clock = new SettableClock();
    private final AgentLoop loop = new AgentLoop("agent", clock, e -> {});
    private final FindingBoard findings = new FindingBoard();
    private final FailedTasks failed = new FailedTasks(loop, findings);

    @Test
    void showsTheLatestFailureUntilTasksHaveStoppedFailing() {
        failed.report("findings", new IllegalStateException());
        pass(FailedTasks.SHOWN_FOR.minusSeconds(1));
        failed.report("connections", new ArithmeticException());
        pass(FailedTasks.SHOWN_FOR.minusSeconds(1));

        assertThat(findings.all())
                .containsExactly(new MachineDiagnostic.TaskFailed("connections", "ArithmeticException"));

        pass(Duration.ofSeconds(1));
        assertThat(findings.all()).isEmpty();
    }

    private void pass(Duration span) {
        loop.turnQueued();
        clock.advance(span);
        loop.turnQueued();
    }
}
