package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForeignSubnetsTest {
    private static final int ETH1 = 2;

    private final SimulatedAddressTable own = new SimulatedAddressTable(() -> 0, ETH1);

    @Test
    void aVipWhereNoNodeIsGetsAWarning() {
        assertThat(warnings("198.51.100.5/24", "192.0.2.5/24"))
                .containsExactly(new MachineDiagnostic.ForeignSubnet("198.51.100.0/24", List.of("web")));
        assertThat(warnings("2001:db8::5/64"))
                .containsExactly(new MachineDiagnostic.ForeignSubnet("2001:db8::/64", List.of("web")));
    }

    @Test
    void anAddressOfThisMachineWillDo() throws Exception {
        own.bind(ETH1, InetAddress.ofLiteral("198.51.100.7"), 24, Duration.ofHours(1));
        own.bind(ETH1, InetAddress.ofLiteral("203.0.113.7"), 32, Duration.ofHours(1));
        assertThat(warnings("198.51.100.5/24")).isEmpty();
        assertThat(warnings("203.0.113.5/24"))
                .as("a virtual IP is no sign of a subnet")
                .hasSize(1);
    }

    @Test
    void nothingIsSaidOfWhatHasNoSubnet() {
        assertThat(warnings("198.51.100.5/32", "2001:db8::5/128")).isEmpty();
    }

    @Test
    void whereTheKernelDoesNotAnswerTheMembersHaveToDo() {
        own.fail(SimulatedAddressTable.Call.LIST);
        assertThat(warnings("198.51.100.5/24")).hasSize(1);
    }

    private List<Diagnostic> warnings(String... vip) {
        MemberStatus member = new MemberStatus(
                2,
                "b",
                "192.0.2.2:8800",
                Role.VOTER,
                Map.of(),
                List.of(),
                false,
                SessionState.OPEN,
                true,
                false,
                null,
                null);
        return ForeignSubnets.of(
                Map.of("web", List.of(vip).stream().map(VipAddress::parse).toList()), List.of(member), own);
    }
}
