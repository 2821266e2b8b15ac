package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.api.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineFindingsTest {
    @Test
    void namesTheOnlyVoterThatAMemberWaitsFor() {
        Finding finding = MachineFindings.noQuorum("b", new Outage(Outage.Kind.NO_MAJORITY, List.of(), List.of("c")));

        assertThat(finding.cause()).contains("depends on its only voter, c,");
        assertThat(finding.nextStep()).contains("quorumvip recover");
    }

    @Test
    void saysThatVotersWhoAnswerAcceptNoChange() {
        Finding finding = MachineFindings.noQuorum("c", new Outage(Outage.Kind.STALLED, List.of("c"), List.of("b")));

        assertThat(finding.cause()).contains("accepts no change", "b does not answer");
        assertThat(finding.nextStep()).contains("quorumvip recover");
    }

    @Test
    void namesSilentVotersDuringAnElectionButRecommendsNoRecovery() {
        Finding finding =
                MachineFindings.noQuorum("d", new Outage(Outage.Kind.ELECTING, List.of("a", "b"), List.of("c")));

        assertThat(finding.cause()).contains("c does not answer");
        assertThat(finding.nextStep()).doesNotContain("recover");
    }

    @Test
    void recommendsNoRecoveryBeforeTheMembersWereAsked() {
        assertThat(MachineFindings.noQuorum("a").nextStep()).doesNotContain("recover");
    }
}
