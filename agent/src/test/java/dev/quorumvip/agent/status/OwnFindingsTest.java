package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MembershipState;
import org.junit.jupiter.api.Test;

class OwnFindingsTest {
    @Test
    void theAdviceForANodeInNoClusterFitsWhatItWaitsFor() {
        assertThat(OwnFindings.stepWithoutCluster(MembershipState.FORMING, true, ""))
                .startsWith("wait.");
        assertThat(OwnFindings.stepWithoutCluster(MembershipState.FORMING, false, ""))
                .contains("the same secret");
        assertThat(OwnFindings.stepWithoutCluster(MembershipState.UNFORMED, false, ""))
                .contains("send the instruction");
        assertThat(OwnFindings.stepWithoutCluster(MembershipState.JOINING, false, "asks; last answer: no"))
                .contains("fix what the last answer reports");
    }
}
