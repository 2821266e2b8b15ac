package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherSecretStatusTest extends AdviceFixture {
    private InetAddress sender = InetAddress.ofLiteral("192.0.2.99");

    @Test
    void anotherSecretIsAWarningOnlyAtAMembersAddress() {
        var usual = cluster.setups;
        cluster.setups = machine -> machine == n0 ? hearingTheSender(usual.apply(machine)) : usual.apply(machine);
        form();
        cluster.world.time.pass(Duration.ofSeconds(15));
        assertThat(admin.findings(n0)).noneMatch(FindingCode.CLUSTER_PORT::matches);

        sender = n1.address.ip();

        assertThat(admin.awaitFinding(n0, FindingCode.CLUSTER_PORT).cause()).contains(sender.getHostAddress());
    }

    private NodeSetup hearingTheSender(NodeSetup usual) {
        return new NodeSetup(
                usual.name(),
                usual.startedAt(),
                usual.profile(),
                usual.restIsOpen(),
                usual.checkPolicy(),
                usual.health(),
                usual.expedite(),
                () -> List.of(new MachineDiagnostic.OtherSecret(sender)),
                usual.kernel(),
                usual.background());
    }
}
