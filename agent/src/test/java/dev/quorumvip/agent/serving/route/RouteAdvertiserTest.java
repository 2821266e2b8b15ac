package dev.quorumvip.agent.serving.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.address.VipRoute.Advertised;
import dev.quorumvip.agent.testkit.LoopBench;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
    private volatile Set<InetAddress> established = Set.of();
    private final RouteAdvertiser advertiser = new RouteAdvertiser(
            bench.loop, table, search -> CompletableFuture.completedFuture(established), BgpPeers.ANY, this);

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

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',                    203.0.113.5,   192.0.2.1,   true
            '',                    2001:db8:5::5, 192.0.2.1,   false
            '',                    203.0.113.5,   fe80::1,     true
            192.0.2.1,             203.0.113.5,   192.0.2.12,  false
            192.0.2.1,             2001:db8:5::5, 192.0.2.1,   true
            192.0.2.1 2001:db8::1, 2001:db8:5::5, 192.0.2.1,   false
            192.0.2.1 192.0.2.2,   203.0.113.5,   192.0.2.2,   true
            """)
    void whichSessionsCount(String named, String vip, String up, boolean counts) {
        assertThat(new BgpPeers(true, List.copyOf(ips(named))).announce(InetAddress.ofLiteral(vip), ips(up)))
                .isEqualTo(counts);
        assertThat(BgpPeers.NONE.announce(InetAddress.ofLiteral(vip), Set.of())).isTrue();
    }

    private Optional<InabilityReason> inabilityWith(VipDefinition vip, String peers) {
        bench.run(() -> established = ips(peers));
        bench.advance(Duration.ofSeconds(1));
        bench.advance(Duration.ofSeconds(1));
        return bench.ask(() -> advertiser.inability(vip));
    }

    private static Set<InetAddress> ips(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(ip -> !ip.isEmpty())
                .map(InetAddress::ofLiteral)
                .collect(Collectors.toSet());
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
        return new HeldVip(vip, new LiveLink(new Link(interfaceIndex, "eth0", MacAddress.ZERO, true, true)), 0, 0);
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
