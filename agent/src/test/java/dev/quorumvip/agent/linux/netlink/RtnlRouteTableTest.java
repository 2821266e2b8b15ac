package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.RouteTableContract;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.agent.testkit.VethPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RtnlRouteTableTest extends RouteTableContract {
    private VethPair net;
    private RtnlRouteTable table;
    private int interfaceIndex;

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        table = net.inNear(RtnlRouteTable::open);
        try (RtnlLinkTable links = net.inNear(RtnlLinkTable::open)) {
            interfaceIndex = links.byName(VethPair.INTERFACE).orElseThrow().index();
        }
        net.ipNear("address add " + VIP.getHostAddress() + " dev eth0 noprefixroute");
        net.ipNear("address add " + VIP6.getHostAddress() + " dev eth0 noprefixroute nodad");
    }

    @AfterEach
    void close() {
        if (net != null) {
            table.close();
            net.close();
        }
    }

    @Override
    protected RouteTable table() {
        return table;
    }

    @Override
    protected int interfaceIndex() {
        return interfaceIndex;
    }

    @Test
    void otherRoutesToTheSubnetHavePriorityAndStay() throws Exception {
        VipRoute subnet = new VipRoute.OnLink(interfaceIndex, ip("203.0.113.0"), 24);
        VipRoute subnet6 = new VipRoute.OnLink(interfaceIndex, ip("2001:db8:5::"), 64);
        table.addAll(List.of(subnet, subnet6));
        net.ipNear("address add 203.0.113.10/24 dev eth0");
        net.ipNear("address add 2001:db8:5::10/64 dev eth0 nodad");
        NextHop own = new NextHop(interfaceIndex, Optional.empty(), false);
        assertThat(table.nextHop(VIP, ip("203.0.113.77"))).contains(own);
        assertThat(table.nextHop(VIP6, ip("2001:db8:5::77"))).contains(own);
        table.removeAll(List.of(subnet, subnet6));
        table.removeAll(List.of(subnet, subnet6));
        table.removeOurs();
        assertThat(table.nextHop(VIP, ip("203.0.113.77"))).contains(own);
        assertThat(table.nextHop(VIP6, ip("2001:db8:5::77"))).contains(own);
    }

    @Test
    void anAdvertisedRouteHasItsMetricAndSource() {
        List<VipRoute> routes = List.of(
                new VipRoute.Advertised(interfaceIndex, VIP, 1_234_567),
                new VipRoute.Advertised(interfaceIndex, VIP6, 1_234_567));
        assertThat(table.addAll(routes)).isEmpty();
        assertThat(net.ipNear("route show")).contains("203.0.113.5 dev eth0", "src 203.0.113.5 metric 1234567");
        assertThat(net.ipNear("-6 route show")).contains("metric 1234567 expires");
        assertThat(table.removeAll(routes)).isEmpty();
        assertThat(net.ipNear("route show") + net.ipNear("-6 route show")).doesNotContain("1234567");
    }

    @Test
    void onlyTheMachinesOwnPacketsGetPastTheBlackHoleOfAHandover() throws Exception {
        net.ipNear("address add 192.0.2.10/24 dev eth0");
        net.ipNear("address add 2001:db8::10/64 dev eth0 nodad");
        List<VipRoute> routes = List.of(
                new VipRoute.Handover(interfaceIndex, VIP, Optional.of(ip("192.0.2.1"))),
                new VipRoute.Handover(interfaceIndex, VIP6, Optional.of(ip("fe80::1"))));
        assertThat(table.addAll(routes)).isEmpty();
        assertThat(table.addAll(routes)).isEmpty();
        net.ipNear("address delete " + VIP.getHostAddress() + "/32 dev eth0");
        net.ipNear("address delete " + VIP6.getHostAddress() + "/128 dev eth0");

        for (String family : List.of("-4", "-6")) {
            assertThat(net.ipNear(family + " route show proto 81")).contains("blackhole", "metric 16000001");
        }
        assertThat(net.ipNear("route get " + VIP.getHostAddress())).contains("via 192.0.2.1");
        assertThat(net.ipNear("route get " + VIP6.getHostAddress())).contains("via fe80::1");

        assertThat(table.removeAll(routes.subList(0, 1))).isEmpty();
        assertThat(net.ipNear("-4 route show table all") + net.ipNear("-4 rule"))
                .doesNotContain("proto 81");
        table.removeOurs();
        assertThat(net.ipNear("-6 route show table all") + net.ipNear("-6 rule"))
                .doesNotContain("proto 81");
    }

    @Test
    void aGatewayOfAVipDoesNotAffectOtherRoutes() throws Exception {
        net.ipNear("address add 192.0.2.10/24 dev eth0");
        net.ipNear("route add default via 192.0.2.1");
        net.ipNear("route add 10.0.0.0/8 via 192.0.2.2");
        table.addAll(List.of(new VipRoute.ByGateway(interfaceIndex, VIP, ip("203.0.113.1"))));
        assertThat(gatewayFrom("203.0.113.5", "198.51.100.7")).isEqualTo("203.0.113.1");
        assertThat(gatewayFrom("192.0.2.10", "198.51.100.7")).isEqualTo("192.0.2.1");
        assertThat(gatewayFrom("203.0.113.5", "10.1.2.3"))
                .as("a container, a tunnel")
                .isEqualTo("192.0.2.2");
        table.removeOurs();
        assertThat(gatewayFrom("203.0.113.5", "198.51.100.7")).isEqualTo("192.0.2.1");
        assertThat(net.ipNear("rule show").lines()).hasSize(3);
    }

    @Test
    void leavesTheRoutesOfAVipThatAnAgentHasBound() throws Exception {
        try (RtnlAddressTable addresses = net.inNear(RtnlAddressTable::open)) {
            addresses.bind(interfaceIndex, VIP, 32, Duration.ofMinutes(1));
        }
        table.addAll(List.of(
                new VipRoute.OnLink(interfaceIndex, ip("203.0.113.0"), 24),
                new VipRoute.ByGateway(interfaceIndex, VIP, ip("203.0.113.1"))));
        table.removeOurs();
        assertThat(net.ipNear("route show")).contains("203.0.113.0/24");
        assertThat(gatewayFrom("203.0.113.5", "198.51.100.7")).isEqualTo("203.0.113.1");
    }

    private String gatewayFrom(String source, String destination) throws Exception {
        return table.nextHop(ip(source), ip(destination))
                .orElseThrow()
                .gateway()
                .orElseThrow()
                .getHostAddress();
    }
}
