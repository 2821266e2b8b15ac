package dev.quorumvip.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.net.rest.FakeControlPlane;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.api.BlockedPort;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@code join} makes of the agent's report on ports and votes. The agent is node-1. */
class AdmissionTest {
    private static final FailureTolerance ONE = new FailureTolerance(1, false, null);
    private static final String OWN = "192.0.2.11:8800";

    private RunningServer server = new RunningServer();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void joinFailsWithMachineAndPortIfThisMachineCannotBeReached() {
        tell(new BlockedPort("node-2", "node-1", OWN, "TCP"), new BlockedPort("node-3", "node-1", OWN, "TCP"));

        assertThatThrownBy(this::join)
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(
                        "node-2, node-3 cannot reach node-1 at 192.0.2.11:8800 over TCP: open TCP port 8800");
    }

    @Test
    void joinFailsIfThisMachineCannotReachAVoter() {
        tell(new BlockedPort("node-1", "node-2", "192.0.2.12:8801", "UDP"));

        assertThatThrownBy(this::join).hasMessageContaining("node-2 at 192.0.2.12:8801 over UDP: open UDP port 8801");
    }

    @Test
    void joinSucceedsAlthoughTwoOtherMachinesCannotReachEachOther() throws AgentCallException {
        tell(new BlockedPort("node-2", "node-3", "192.0.2.13:8800", "UDP"));

        assertThat(join()).contains(ONE);
    }

    @Test
    void joinWaitsForAnAgentThatIsSlowToAnswer() throws AgentCallException {
        server.close();
        server = new RunningServer(Duration.ofSeconds(3), Duration.ofMinutes(1));
        tell();
        server.plane.mood = FakeControlPlane.Mood.HANGS_ONCE;

        assertThat(join()).contains(ONE);
    }

    private Optional<FailureTolerance> join() throws AgentCallException {
        try (AgentClient agent =
                new AgentClient(Endpoint.http(server.hostPort()), Duration.ofSeconds(30), Optional.empty())) {
            return new Admission(agent, ClusterAddress.parse(OWN), ClusterAddress.parse(server.hostPort())).await();
        }
    }

    private void tell(BlockedPort... blocked) {
        NodeStatus s = server.plane.status();
        server.plane.told = Optional.of(new NodeStatus(
                s.node(),
                s.clusterId(),
                s.state(),
                s.quorum(),
                s.leader(),
                s.voterSetVersion(),
                s.session(),
                s.timing(),
                s.fence(),
                s.rebalancing(),
                s.vips(),
                s.members(),
                s.warnings(),
                s.featureLevel(),
                ONE,
                List.of(blocked)));
    }
}
