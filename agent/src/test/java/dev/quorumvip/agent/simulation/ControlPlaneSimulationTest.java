package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.api.VipState;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The control plane behind REST, on simulated nodes. The fourth machine is a spare, which asks the leader. */
class ControlPlaneSimulationTest {
    private final AdministeredCluster cluster = AdministeredCluster.of(4).form();

    @Test
    void everyNodeAcceptsAChangeAndShowsIt() throws Exception {
        for (SimulatedNode node : cluster.nodes()) {
            String name = "from-" + node.machine.number;
            VipDefinition definition = VipDefinition.of(VipAddress.parse("10.0.0.15" + node.machine.number + "/24"));
            node.controlPlane().putVip(name, definition, false, Optional.empty());

            cluster.expect(
                    name + " is held",
                    () -> node.controlPlane().status().vips().stream()
                            .anyMatch(vip -> vip.name().equals(name) && vip.state() == VipState.HELD));
        }
    }

    @Test
    void everyNodeShowsTheFindingOfOneNode() {
        cluster.nodes().getLast().machine.setCarrier(false);

        cluster.expect(
                "all show it",
                () -> cluster.nodes().stream()
                        .allMatch(node -> Objects.requireNonNull(
                                        node.controlPlane().status().findings())
                                .stream()
                                .anyMatch(finding -> finding.code().equals("INTERFACE_DOWN")
                                        && finding.subject().equals("n3"))));
    }

    @Test
    void aNodeThatIsCutOffRefusesAChange() {
        SimulatedNode alone = cluster.nodes().getFirst();
        cluster.partition(Set.of(alone.machine));

        assertThatExceptionOfType(ClusterUnavailableException.class)
                .isThrownBy(() -> alone.controlPlane().drainMember("n1", true));
        assertThat(alone.controlPlane().ready().ready()).isFalse();
    }
}
