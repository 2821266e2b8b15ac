package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.api.BlockedPort;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The port tests, as the status shows them. */
class PortTestSimulationTest {
    private final AdministeredCluster cluster = AdministeredCluster.of(3);
    private final List<SimulatedMachine> machines = cluster.world.machines();

    @ParameterizedTest
    @EnumSource
    void aBlockedPortIsReportedUntilItOpens(PortWatch.Protocol protocol) {
        cluster.form();
        expectBlocked();

        cluster.world.network.firewall(machines.get(1), machines.get(2), protocol);
        expectBlocked(blocked(1, 2, protocol));

        cluster.world.network.heal();
        expectBlocked();
    }

    @Test
    void aStoppedAgentIsNotTakenForABlockedPort() {
        cluster.form();
        expectBlocked();
        machines.get(2).kill();

        BooleanSupplier blamesAPort = () -> cluster.nodes().stream()
                .anyMatch(node -> !Objects.requireNonNullElse(
                                node.controlPlane().status().blockedPorts(), List.of())
                        .isEmpty());
        assertThat(cluster.await(blamesAPort, AdministeredCluster.LOOK, AdministeredCluster.PATIENCE))
                .isFalse();
    }

    @Test
    void aMemberGetsNoVoteWhileRaftCannotReachIt() {
        cluster.found(machines.getFirst());
        cluster.world.network.firewall(machines.getFirst(), machines.get(2), PortWatch.Protocol.TCP);
        machines.forEach(cluster::start);
        cluster.expect("all are members", () -> cluster.state().members().size() == 3);

        assertThat(cluster.await(
                        () -> cluster.state().isVoter(machines.get(2).node),
                        AdministeredCluster.LOOK,
                        AdministeredCluster.PATIENCE))
                .isFalse();

        cluster.world.network.heal();
        cluster.expect("all vote", cluster::isWhole);
    }

    private BlockedPort blocked(int from, int to, PortWatch.Protocol protocol) {
        return new BlockedPort("n" + from, "n" + to, machines.get(to).address.toString(), protocol.name());
    }

    private void expectBlocked(BlockedPort... ports) {
        cluster.expect(
                "every node reports " + List.of(ports),
                () -> cluster.nodes().stream()
                        .allMatch(node -> List.of(ports)
                                .equals(node.controlPlane().status().blockedPorts())));
    }
}
