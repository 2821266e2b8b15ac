package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AnswerRouteCheckTest {
    private static final int ETH0 = 2;
    private static final int ETH1 = 3;
    private static final InetAddress VIP = InetAddress.ofLiteral("203.0.113.5");

    private final SimulatedAddressTable addresses = new SimulatedAddressTable(new SettableClock(), ETH0, ETH1);
    private final SimulatedLinkTable links = new SimulatedLinkTable();
    private final SimulatedRouteTable routes = new SimulatedRouteTable(ETH0, ETH1);

    @BeforeEach
    void defaultRouteByEth0() {
        links.put(SimulatedLinkTable.up(ETH0, "eth0"));
        links.put(SimulatedLinkTable.up(ETH1, "eth1"));
        routes.defaultRoute(ETH0, "192.0.2.1");
    }

    @Test
    void warnsBeforeThereIsAVip() {
        assertThat(run("eth0").level()).isEqualTo(CheckOutcome.Level.OK);
        assertThat(run("eth1").toString())
                .startsWith("WARN")
                .contains("replies from a VIP on eth1 to clients behind a router leave through eth0", "--gateway");
    }

    @Test
    void looksAtTheVipsThatAreHere() throws IOException {
        addresses.bind(ETH1, VIP, 32, Duration.ofSeconds(1));
        assertThat(run("eth0").toString()).startsWith("WARN").contains("replies from 203.0.113.5");
        routes.addAll(List.of(new VipRoute.ByGateway(ETH1, VIP, InetAddress.ofLiteral("203.0.113.1"))));
        assertThat(run("eth0").level()).isEqualTo(CheckOutcome.Level.OK);
    }

    private CheckOutcome run(String iface) {
        return new AnswerRouteCheck(addresses, links, routes, iface).run();
    }
}
