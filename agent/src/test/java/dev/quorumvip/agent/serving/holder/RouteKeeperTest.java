package dev.quorumvip.agent.serving.holder;

import static dev.quorumvip.agent.serving.holder.HolderBench.ETH0;
import static dev.quorumvip.agent.serving.holder.HolderBench.ETH1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.agent.serving.address.VipRoute.ByGateway;
import dev.quorumvip.agent.serving.address.VipRoute.OnLink;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RouteKeeperTest {
    private static final AssignedVip WEB = HolderBench.vip("web", 1, "192.0.2.10/24");
    private static final AssignedVip DB = HolderBench.vip("db", 2, "192.0.2.11/24");
    private static final AssignedVip DUAL = new AssignedVip(
            "dual",
            new GrantNumber(3),
            List.of(VipAddress.parse("198.51.100.7/25"), VipAddress.parse("2001:db8:7::7/64")),
            new InterfaceChoice.NodeDefault(),
            false,
            Optional.empty());
    private static final VipRoute SUBNET = new OnLink(ETH0, ip("192.0.2.0"), 24);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final HolderBench bench = new HolderBench();

    @Test
    void aSubnetThatTheMachineIsNotOnGetsARouteForAsLongAsAVipNeedsIt() {
        keep(WEB, DB);
        assertThat(bench.routes.ours()).containsExactly(SUBNET);
        keep(DB);
        assertThat(bench.routes.ours()).containsExactly(SUBNET);
        keep();
        assertThat(bench.routes.ours()).isEmpty();
    }

    @Test
    void eachAddressHasItsOwn() {
        keep(DUAL);
        assertThat(bench.routes.ours())
                .containsExactlyInAnyOrder(
                        new OnLink(ETH0, ip("198.51.100.0"), 25), new OnLink(ETH0, ip("2001:db8:7::"), 64));
    }

    @Test
    void singleAddressesAndThoseOfTheLinkNeedNone() {
        keep(HolderBench.vip("web", 1, "192.0.2.10/32"), HolderBench.vip("db", 2, "fe80::5/64"));
        assertThat(bench.routes.ours()).isEmpty();
        assertThat(bench.keeper.answersAstray()).isEmpty();
    }

    @Test
    void theMachinesOwnRouteIsEnoughForAsLongAsItIsThere() {
        bench.routes.connect(ETH0, "192.0.2.1/24");
        keep(WEB);
        assertThat(bench.routes.ours()).isEmpty();
        bench.routes.disconnect("192.0.2.1/24");
        observe(new NetworkEvent.AddressRemoved(ETH0, ip("192.0.2.1"), 24));
        assertThat(bench.routes.ours()).containsExactly(SUBNET);
        bench.routes.connect(ETH0, "192.0.2.1/24");
        observe(new NetworkEvent.AddressAdded(new BoundAddress(ip("192.0.2.1"), 24, ETH0, false, Optional.empty())));
        assertThat(bench.routes.ours()).isEmpty();
    }

    /** As in clouds that pass no frames from one machine to another. */
    @Test
    void aMachineThatReachesItsNeighboursByARouterGoesOnLikeThat() {
        bench.addresses.addStrange(ETH0, ip("192.0.2.1"), 32);
        bench.routes.defaultRoute(ETH0, "192.0.2.254");
        keep(WEB);
        assertThat(bench.routes.ours()).isEmpty();
        assertThat(bench.keeper.answersAstray()).isEmpty();
    }

    @Test
    void whatOthersTakeAwayIsBackWithinASecond() {
        bench.gateways.put("web", List.of(ip("192.0.2.254")));
        keep(WEB);
        var all = bench.routes.ours();
        assertThat(all).hasSize(2);
        bench.routes.flush();
        bench.clock.advance(SECOND);
        keep(WEB);
        assertThat(bench.routes.ours()).isEqualTo(all);
    }

    @Test
    void aVipAnswersByTheGatewayOfItsDefinition() {
        bench.routes.connect(ETH0, "192.0.2.1/24");
        bench.routes.defaultRoute(ETH1, "203.0.113.1");
        bench.gateways.put("web", List.of(ip("192.0.2.254")));
        keep(WEB, DB);
        assertThat(bench.routes.ours()).containsExactly(byGateway(WEB, "192.0.2.254"));
        bench.gateways.put("web", List.of(ip("192.0.2.253")));
        bench.gateways.put("db", List.of(ip("192.0.2.253")));
        bench.keeper.rulesChanged();
        keep(WEB, DB);
        assertThat(bench.routes.ours())
                .containsExactlyInAnyOrder(byGateway(WEB, "192.0.2.253"), byGateway(DB, "192.0.2.253"));
        bench.gateways.clear();
        bench.keeper.rulesChanged();
        keep(WEB, DB);
        assertThat(bench.routes.ours()).isEmpty();
    }

    /** To remove many VIPs causes an event for each. */
    @Test
    void anEventOfAnotherAddressCausesNoWorkForEachVip() {
        keep(WEB, DB);
        int asked = bench.gatewaysAsked;

        observe(new NetworkEvent.AddressRemoved(ETH0, ip("192.0.2.12"), 32));

        assertThat(bench.gatewaysAsked).isEqualTo(asked);
    }

    @Test
    void aGatewayIsForItsOwnFamily() {
        bench.gateways.put("dual", List.of(ip("198.51.100.1"), ip("fe80::1")));
        keep(DUAL);
        assertThat(bench.routes.ours())
                .filteredOn(ByGateway.class::isInstance)
                .containsExactlyInAnyOrder(
                        new ByGateway(ETH0, ip("198.51.100.7"), ip("198.51.100.1")),
                        new ByGateway(ETH0, ip("2001:db8:7::7"), ip("fe80::1")));
    }

    @Test
    void tellsOfAnswersThatGoAstrayAllTheSame() {
        bench.routes.connect(ETH1, "192.0.2.1/24");
        keep(WEB);
        assertThat(bench.keeper.answersAstray())
                .containsExactly(new MachineDiagnostic.WrongReturnPath(
                        "web", "eth0", Optional.empty(), "eth1", Optional.empty()));
        bench.routes.disconnect("192.0.2.1/24");
        bench.clock.advance(SECOND);
        keep(WEB);
        assertThat(bench.keeper.answersAstray()).isEmpty();
    }

    private void keep(AssignedVip... vips) {
        bench.confirm();
        assertThat(bench.keeper.keep(List.of(vips), bench.lease())).isFalse();
    }

    private void observe(NetworkEvent event) {
        bench.keeper.observe(event, bench.lease());
    }

    private static VipRoute byGateway(AssignedVip vip, String gateway) {
        return new ByGateway(ETH0, vip.addresses().getFirst().ip(), ip(gateway));
    }

    private static InetAddress ip(String text) {
        return InetAddress.ofLiteral(text);
    }
}
