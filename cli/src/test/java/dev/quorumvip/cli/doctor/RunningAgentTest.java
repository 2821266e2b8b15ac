package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.net.rest.FakeControlPlane;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunningAgentTest {
    private static final ClusterAddress MEMBER = ClusterAddress.parse("192.0.2.12:8800");
    private static final List<ClusterAddress> CONFIGURED = List.of(MEMBER, ClusterAddress.parse("192.0.2.99:8800"));

    @Test
    void aFormerPeerIsNotChecked() {
        RunningAgent agent = new RunningAgent(Optional.of(new FakeControlPlane().status()), "");
        assertThat(agent.peers(CONFIGURED)).containsExactly(MEMBER);
    }

    @Test
    void withoutAnAgentAllConfiguredPeersAreChecked() {
        assertThat(new RunningAgent(Optional.empty(), "stopped").peers(CONFIGURED))
                .isEqualTo(CONFIGURED);
    }
}
