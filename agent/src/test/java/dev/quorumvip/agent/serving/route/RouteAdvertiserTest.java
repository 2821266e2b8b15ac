package dev.quorumvip.agent.serving.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.agent.serving.address.VipRoute.Advertised;
import dev.quorumvip.agent.testkit.LoopBench;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteAdvertiserTest implements Advertiser.Listener {
    private static final int ETH0 = 2;
    private static final VipAddress V4 = VipAddress.parse("203.0.113.5/24");
    private static final VipAddress V6 = VipAddress.parse("2001:db8:5::5/64");
    private static final long METRIC = 15_999_993;

    private final LoopBench bench = new LoopBench();
    private final SimulatedRouteTable table = new SimulatedRouteTable(ETH0);
    private final List<String> told = new ArrayList<>();
    private final SimulatedAddressTable addresses = new SimulatedAddressTable(() -> 0, ETH0, ETH0 + 1);
    private final SimulatedLinkTable links = new SimulatedLinkTable();
    private final FindingBoard findings = new FindingBoard();
    private final Map<InetAddress, String> onSegments = new HashMap<>();
    private volatile Map<BgpPeer, Duration> established = Map.of();
    private volatile Set<InetAddress> redirecting = Set.of();
    private final RouteAdvertiser advertiser = new RouteAdvertiser(
            bench.loop,
            new RouteAdvertiser.Parts(
                    table,
                    addresses,
                    links,
                    search -> CompletableFuture.completedFuture(established),
                    (routers, vips) -> CompletableFuture.completedFuture(
                            routers.stream().filter(redirecting::contains).collect(Collectors.toSet())),
                    findings),
            BgpPeers.ANY,
            new Segment(),
            this);

    private final class Segment implements Advertiser {
        @Override
        public void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
            held.ips().forEach(ip -> onSegments.put(ip, held.linkOf(ip).name()));
        }

        @Override
        public void advertiseAgain(HeldVip held) {
            told.add("again");
        }

        @Override
        public void withdraw(HeldVip held) {
            onSegments.clear();
        }
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theMetricFallsWithEachGrantAndStartsOverAboveItsFloor() {
        assertThat(Advertised.metricOf(new GrantNumber(1))).isEqualTo(15_999_999);
        assertThat(Advertised.metricOf(new GrantNumber(2))).isEqualTo(15_999_998);
        assertThat(Advertised.metricOf(new GrantNumber(14_999_999))).isEqualTo(Advertised.METRIC_FLOOR + 1);
        assertThat(Advertised.metricOf(new GrantNumber(15_000_000)))
                .isEqualTo(16_000_000)
                .isLessThan(1 << 24);
    }

    @Test
    void routesFollowTheAddressesAndAreRestored() {
        advertise(held(ETH0, V4, V6));
        assertThat(table.ours())
                .containsOnly(new Advertised(ETH0, V4.ip(), METRIC), new Advertised(ETH0, V6.ip(), METRIC));
        assertThat(told).containsExactly("advertised");

        HeldVip narrower = held(ETH0, V6);
        advertise(narrower);
        assertThat(table.ours()).containsOnly(new Advertised(ETH0, V6.ip(), METRIC));

        table.flush();
        tickAfter(Duration.ofSeconds(2));
        assertThat(table.ours()).hasSize(1);

        bench.run(() -> advertiser.withdraw(narrower));
        assertThat(table.ours()).isEmpty();
    }

    @Test
    void givesTheVipUpWhenTheKernelKeepsRefusingItsRoute() {
        HeldVip held = held(ETH0 + 1, V4);
        advertise(held);
        assertThat(bench.ask(() -> advertiser.confirmed(held))).isFalse();
        assertThat(told).containsExactly("changed");

        for (int retry = 0; retry < 9; retry++) {
            tickAfter(Duration.ofMillis(100));
        }

        assertThat(told).containsExactly("changed", "failed");
    }

    @Test
    void isUnableWhileASessionIsMissing() {
        VipDefinition vip = VipDefinition.of(V4, V6);
        assertThat(bench.ask(() -> advertiser.inability(vip))).contains(InabilityReason.UNCHECKED);
        bench.run(() -> advertiser.defined(List.of(vip), Map.of()));
        assertThat(inabilityWith(vip, "192.0.2.1")).contains(InabilityReason.NO_BGP_SESSION);
        assertThat(inabilityWith(vip, "192.0.2.1 2001:db8::1")).isEmpty();
        assertThat(inabilityWith(vip, "2001:db8::1")).contains(InabilityReason.NO_BGP_SESSION);
    }

    @Test
    void aSilentRouterFirstStopsNewVipsAndThenTakesTheHeldOnes() {
        VipDefinition vip = VipDefinition.of(V4);
        bench.run(() -> advertiser.defined(List.of(vip), Map.of()));
        assertThat(inabilityWith(vip, "192.0.2.1", Duration.ofMillis(500))).isEmpty();
        assertThat(inabilityWith(vip, "192.0.2.1", Duration.ofMillis(750))).contains(InabilityReason.UNCHECKED);
        assertThat(inabilityWith(vip, "192.0.2.1", Duration.ofMillis(2_500))).contains(InabilityReason.NO_BGP_SESSION);
        assertThat(inabilityWith(vip, "192.0.2.1", Duration.ZERO)).isEmpty();
    }

    @Test
    void aHandoverLeavesARouteForASecondAndAStopWaitsForIt() {
        table.defaultRoute(ETH0, "192.0.2.1");
        HeldVip held = held(ETH0, V4);
        advertise(held);
        VipRoute handover = new VipRoute.Handover(ETH0, V4.ip(), Optional.of(InetAddress.ofLiteral("192.0.2.1")));

        bench.run(() -> advertiser.handOver(List.of(held.vip().grant()), () -> {}));
        assertThat(table.ours()).containsOnly(new Advertised(ETH0, V4.ip(), METRIC), handover);
        bench.run(() -> advertiser.withdraw(held));
        bench.advance(Duration.ofMillis(900));
        bench.run(() -> advertiser.handOver(List.of(), () -> told.add("may stop")));
        assertThat(table.ours()).containsOnly(handover);
        assertThat(told).doesNotContain("may stop");

        bench.advance(Duration.ofSeconds(1));
        assertThat(bench.ask(table::ours)).isEmpty();
        assertThat(told).contains("may stop");
    }

    @Test
    void onlyAddressesInTheMachinesSubnetsAreAnnouncedThere() {
        links.put(SimulatedLinkTable.up(ETH0 + 1, "eth1"));
        HeldVip held = held(ETH0, V4, V6);
        advertise(held);
        tickAfter(Duration.ZERO);
        assertThat(onSegments).isEmpty();

        addOwn(ETH0, "2001:db8:5::11", 64);
        assertThat(onSegments).containsOnly(Map.entry(V6.ip(), "eth0"));
        addOwn(ETH0 + 1, "203.0.113.11", 24);
        assertThat(onSegments).containsOnly(Map.entry(V6.ip(), "eth0"), Map.entry(V4.ip(), "eth1"));

        bench.run(() -> advertiser.withdraw(held));
        assertThat(onSegments).isEmpty();
    }

    @Test
    void reportsARouterWhileItRedirectsAndAVipIsHeld() {
        table.defaultRoute(ETH0, "192.0.2.1");
        redirecting = Set.of(InetAddress.ofLiteral("192.0.2.1"));
        bench.run(() -> advertiser.holds(List.of(held(ETH0, V4))));
        assertThat(findingsAfter(Duration.ofSeconds(2))).hasSize(1);

        redirecting = Set.of();
        assertThat(findingsAfter(Duration.ofSeconds(30))).isEmpty();

        redirecting = Set.of(InetAddress.ofLiteral("192.0.2.1"));
        assertThat(findingsAfter(Duration.ofSeconds(30))).hasSize(1);
        bench.run(() -> advertiser.holds(List.of()));
        assertThat(findingsAfter(Duration.ofSeconds(30))).isEmpty();
    }

    private List<?> findingsAfter(Duration time) {
        bench.advance(time);
        bench.advance(Duration.ZERO);
        return bench.ask(findings::all);
    }

    private void addOwn(int interfaceIndex, String ip, int prefixLength) {
        BoundAddress address =
                new BoundAddress(InetAddress.ofLiteral(ip), prefixLength, interfaceIndex, false, Optional.empty());
        addresses.addStrange(interfaceIndex, address.ip(), prefixLength);
        bench.run(() -> advertiser.observe(new NetworkEvent.AddressAdded(address)));
        tickAfter(Duration.ZERO);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',                    203.0.113.5,   192.0.2.1,   true
            '',                    2001:db8:5::5, 192.0.2.1,   false
            '',                    203.0.113.5,   fe80::1,     true
            192.0.2.1,             203.0.113.5,   192.0.2.12,  false
            192.0.2.1,             2001:db8:5::5, 192.0.2.1,   true
            192.0.2.1 2001:db8::1, 2001:db8:5::5, 192.0.2.1,   false
            192.0.2.1 192.0.2.2,   203.0.113.5,   192.0.2.2,   true
            fe80::1,               203.0.113.5,   fe80::1%up1, true
            fe80::1%up1,           203.0.113.5,   fe80::1%up2, false
            fe80::%up1,            2001:db8:5::5, fe80::7%up1, true
            fe80::%up1,            203.0.113.5,   fe80::7%up2, false
            fe80::%up1 2001:db8::, 203.0.113.5,   2001:db8::,  false
            """)
    void whichSessionsCount(String named, String vip, String up, boolean counts) {
        assertThat(new BgpPeers(true, peers(named), List.of()).announce(InetAddress.ofLiteral(vip), peers(up)))
                .isEqualTo(counts);
        assertThat(BgpPeers.NONE.announce(InetAddress.ofLiteral(vip), Set.of())).isTrue();
    }

    private Optional<InabilityReason> inabilityWith(VipDefinition vip, String peers) {
        return inabilityWith(vip, peers, Duration.ZERO);
    }

    private Optional<InabilityReason> inabilityWith(VipDefinition vip, String peers, Duration silence) {
        bench.run(() -> established = peers(peers).stream().collect(Collectors.toMap(peer -> peer, peer -> silence)));
        bench.advance(Duration.ofSeconds(1));
        bench.advance(Duration.ofSeconds(1));
        return bench.ask(() -> advertiser.inability(vip));
    }

    private static List<BgpPeer> peers(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(peer -> !peer.isEmpty())
                .map(BgpPeer::parse)
                .toList();
    }

    private void advertise(HeldVip held) {
        bench.run(() ->
                advertiser.advertise(held, () -> VipDefinition.DEFAULT_ANNOUNCEMENT, () -> told.add("advertised")));
    }

    private void tickAfter(Duration time) {
        bench.advance(time);
        assertThat(bench.ask(advertiser::tick)).isPresent();
    }

    private static HeldVip held(int interfaceIndex, VipAddress... addresses) {
        AssignedVip vip = new AssignedVip(
                "web",
                new GrantNumber(7),
                List.of(addresses),
                new InterfaceChoice.NodeDefault(),
                false,
                Optional.empty());
        return new HeldVip(vip, new LiveLink(SimulatedLinkTable.up(interfaceIndex, "eth0")), 0, 0);
    }

    @Override
    public boolean mayHold() {
        return true;
    }

    @Override
    public void changed() {
        told.add("changed");
    }

    @Override
    public void failed(AssignedVip vip) {
        told.add("failed");
    }
}
