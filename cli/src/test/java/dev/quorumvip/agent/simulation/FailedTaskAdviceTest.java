package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.runtime.FailedTasks;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import org.junit.jupiter.api.Test;

class FailedTaskAdviceTest extends AdviceFixture {
    private boolean healthReportFails;

    @Test
    void aFailedExaminationOfTheMachineIsReportedAndRepeated() {
        var usual = cluster.setups;
        cluster.setups = machine -> machine == n1 ? failing(usual.apply(machine)) : usual.apply(machine);
        form();

        healthReportFails = true;
        assertThat(admin.awaitFinding(n0, FindingCode.INTERNAL_ERROR).subject()).isEqualTo("n1");

        healthReportFails = false;
        cluster.node(n1).orElseThrow().assembly().parts().findings().clear("failed-task");
        admin.awaitGone(n0, FindingCode.INTERNAL_ERROR);
    }

    private NodeSetup failing(NodeSetup usual) {
        return new NodeSetup(
                usual.name(),
                usual.startedAt(),
                usual.profile(),
                usual.restIsOpen(),
                usual.checkPolicy(),
                () -> {
                    if (healthReportFails) {
                        throw new ArithmeticException("a bug");
                    }
                    return usual.health().get();
                },
                usual.expedite(),
                usual.portProblems(),
                usual.kernel(),
                this::inBackground);
    }

    /** Like the thread of a task, whose exception is reported. */
    private void inBackground(Runnable task) {
        try {
            task.run();
        } catch (ArithmeticException e) {
            var parts = cluster.node(n1).orElseThrow().assembly().parts();
            new FailedTasks(parts.loop(), parts.findings()).report("findings", e);
        }
    }
}
