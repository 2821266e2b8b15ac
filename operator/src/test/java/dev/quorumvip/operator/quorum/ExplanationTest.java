package dev.quorumvip.operator.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.operator.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplanationTest {
    private static final AgentSight UNASKED = AgentSight.unasked(Samples.agent(3));

    @Test
    void givesEachCauseOnce() {
        assertThat(Explanation.of(Reach.UNREACHABLE, List.of(Samples.silent(1), Samples.silent(2), UNASKED)))
                .isEqualTo("no agent is reachable. The operator has no status from nodes n1, n2 (connection refused). "
                        + "The operator has no status from node n3 (the agent has not been queried yet). "
                        + "Check that no firewall or NetworkPolicy blocks port 9900");
    }

    @Test
    void doesNotCallAgentsUnreachableBeforeTheyWereQueried() {
        assertThat(Explanation.of(Reach.UNREACHABLE, List.of(UNASKED))).isEqualTo("no agent has been queried yet");
    }
}
