package dev.quorumvip.agent.serving.holder;

import static dev.quorumvip.agent.serving.holder.HolderBench.ETH0;
import static dev.quorumvip.agent.serving.holder.HolderBench.ETH1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.layer2.announcement.SimulatedFramePorts.Sent;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** VIPs on interfaces that change under them. */
class InterfaceTrackerTest {
    private static final int BR0 = 5;
    private static final InetAddress NODE = InetAddress.ofLiteral("192.0.2.1");
    private static final Link BRIDGE = SimulatedLinkTable.up(BR0, "br0");
    private static final Link PORT = new Link(ETH0, "eth0", new MacAddress(0x02_00_00_00_00_03L), true, true, BR0);

    private final HolderBench bench = new HolderBench(new DefaultInterface("eth0", Optional.of(NODE)), ETH0, ETH1, BR0);

    @BeforeEach
    void haveTheNodesAddressOnEth0() {
        bench.addresses.addStrange(ETH0, NODE, 24);
        assertThat(bench.keeper.interfaceUsable()).isTrue();
    }

    @Test
    void announcesANewHardwareAddressAtOnce() {
        hold("eth0");
        MacAddress mac = new MacAddress(0x02_00_00_00_00_99L);
        change(new Link(ETH0, "eth0", mac, true, true));
        assertThat(bench.ports.takeSent())
                .hasSize(2)
                .extracting(sent -> sent.packet().source())
                .containsOnly(mac);
        assertThat(bench.keeper.held().getFirst().link().mac()).isEqualTo(mac);
        assertThat(bench.takeTold())
                .as("status and renewals have it from there")
                .containsExactly("bound [web]");
        assertThat(bench.addresses.takeDone()).isEmpty();
        bench.clock.advance(Duration.ofMillis(100));
        bench.announcer.tick();
        assertThat(bench.ports.takeSent()).as("a burst").hasSize(2);
    }

    /** A process that was stopped until then hears of everything late. */
    @Test
    void announcesNothingOnceTheLeaseIsOver() {
        hold("eth0");
        bench.clock.advance(HolderBench.LEASE);
        change(new Link(ETH0, "eth0", new MacAddress(0x02_00_00_00_00_99L), true, true));
        assertThat(bench.ports.takeSent()).isEmpty();
    }

    @Test
    void saysNothingWhenNothingHasChanged() {
        hold("eth0");
        change(SimulatedLinkTable.up(ETH0, "eth0"));
        change(SimulatedLinkTable.up(ETH1, "eth1"));
        bench.keeper.observe(new NetworkEvent.Resync(), bench.lease());
        assertThat(bench.ports.takeSent()).isEmpty();
        assertThat(bench.takeTold()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/subnet", "*0"})
    void staysOnARenamedInterfaceThatItWasNotPutOnByName(String choice) {
        hold(choice);
        change(SimulatedLinkTable.up(ETH0, "lan0"));
        assertThat(bench.addresses.takeDone()).isEmpty();
        assertThat(bench.keeper.held().getFirst().link().name()).isEqualTo("lan0");
        assertThat(bench.takeTold()).containsExactly("bound [web]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"eth0", "eth*"})
    void isGivenBackWhenItsInterfaceIsCalledSomethingElse(String choice) {
        bench.links.remove(ETH1);
        hold(choice);
        change(SimulatedLinkTable.up(ETH0, "lan0"));
        assertThat(bench.takeTold()).containsExactly("bound []", "cannot hold web: INTERFACE_LOST");
    }

    @Test
    void goesWhereTheNameGoes() {
        hold("eth0");
        bench.links.put(SimulatedLinkTable.up(ETH0, "old0"));
        change(SimulatedLinkTable.up(ETH1, "eth0"));
        change(SimulatedLinkTable.up(ETH0, "old0"));
        assertMoved(ETH0, ETH1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/subnet", "eth0", "eth0*"})
    void followsItsInterfaceIntoABridgeAndBack(String choice) {
        hold(choice);
        bench.links.put(BRIDGE);
        change(PORT);
        assertMoved(ETH0, BR0);
        bench.addresses.removeByHand(NODE);
        bench.addresses.addStrange(BR0, NODE, 24);
        look();
        assertThat(bench.addresses.takeDone()).isEmpty();

        bench.addresses.removeByHand(NODE);
        bench.addresses.addStrange(ETH0, NODE, 24);
        change(SimulatedLinkTable.up(ETH0, "eth0"));
        look();
        assertMoved(BR0, ETH0);
    }

    @Test
    void waitsOnThePortForABridgeThatIsNotUpYet() {
        hold("eth0");
        bench.links.put(new Link(BR0, "br0", MacAddress.ZERO, false, false));
        change(PORT);
        assertThat(bench.addresses.takeDone()).isEmpty();
        assertThat(bench.takeTold()).containsExactly("bound [web]");
        assertThat(bench.ports.takeSent()).extracting(Sent::interfaceName).containsOnly("eth0");
        change(BRIDGE);
        look();
        assertMoved(ETH0, BR0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/subnet"})
    void followsTheNodesAddressAndStaysWhileThatIsNowhere(String choice) {
        hold(choice);
        bench.addresses.removeByHand(NODE);
        bench.keeper.observe(new NetworkEvent.AddressRemoved(ETH0, NODE, 24), bench.lease());
        look();
        assertThat(bench.keeper.interfaceUsable()).isTrue();
        assertThat(bench.addresses.takeDone()).isEmpty();
        bench.addresses.addStrange(ETH1, NODE, 24);
        bench.keeper.observe(
                new NetworkEvent.AddressAdded(new BoundAddress(NODE, 24, ETH1, false, Optional.empty())),
                bench.lease());
        look();
        assertMoved(ETH0, ETH1);
    }

    @Test
    void movesOnTheStrengthOfAYoungRoundOnly() {
        hold("eth0");
        bench.links.put(BRIDGE);
        bench.clock.advance(HolderBench.WINDOW);
        change(PORT);
        assertThat(bench.keeper.keep(wanted, bench.lease())).as("asks for one").isTrue();
        assertThat(bench.keeper.held()).hasSize(1);
        assertThat(bench.ports.takeSent()).extracting(Sent::interfaceName).containsOnly("eth0");
        bench.addresses.takeDone();
        bench.takeTold();
        look();
        assertMoved(ETH0, BR0);
    }

    @Test
    void prefersWhereItIsToTheFirstThatMatches() {
        bench.links.remove(ETH0);
        hold("eth*");
        bench.links.put(SimulatedLinkTable.up(ETH0, "eth0"));
        change(SimulatedLinkTable.up(ETH0, "eth0"));
        look();
        assertThat(bench.addresses.takeDone()).isEmpty();
    }

    @Test
    void staysWhileTheKernelDoesNotAnswer() {
        hold("eth0");
        bench.links.fail();
        bench.keeper.observe(new NetworkEvent.Resync(), bench.lease());
        assertThat(bench.keeper.held()).hasSize(1);
    }

    /** As a pair of routers has them; the third is in no interface's subnet. */
    @Test
    void hasEachAddressInItsSubnetAndAllOfThemOrNone() {
        bench.addresses.addStrange(ETH1, InetAddress.ofLiteral("198.51.100.1"), 24);
        wanted = List.of(new AssignedVip(
                "router",
                new GrantNumber(1),
                List.of(
                        VipAddress.parse("192.0.2.10/24"),
                        VipAddress.parse("198.51.100.10/24"),
                        VipAddress.parse("203.0.113.10/32")),
                new InterfaceChoice.BySubnet(),
                false,
                Optional.empty()));
        look();
        assertThat(bench.addresses.takeDone())
                .containsExactly(
                        "bind 192.0.2.10/32 for 1s on " + ETH0,
                        "bind 198.51.100.10/32 for 1s on " + ETH1,
                        "bind 203.0.113.10/32 for 1s on " + ETH0);
        assertThat(bench.ports.takeSent())
                .extracting(Sent::interfaceName)
                .containsExactly("eth0", "eth0", "eth1", "eth1", "eth0", "eth0");
        bench.takeTold();

        Link unplugged =
                new Link(ETH1, "eth1", SimulatedLinkTable.up(ETH1, "eth1").mac(), true, false);
        change(unplugged);
        assertThat(bench.takeTold()).containsExactly("bound []", "cannot hold router: INTERFACE_LOST");
        assertThat(bench.keeper.interfacesFor(wanted)).isEmpty();
    }

    @ParameterizedTest(name = "the inside subnet has the prefix {0}")
    @ValueSource(ints = {24, 4})
    void neverPutsTheOutsideAddressOnTheInsideAfterIfdown(int insidePrefix) {
        InetAddress outside = InetAddress.ofLiteral("198.51.100.1");
        bench.addresses.addStrange(ETH0, InetAddress.ofLiteral("192.0.2.2"), insidePrefix);
        bench.addresses.addStrange(ETH1, outside, 24);
        wanted = gateway(new InterfaceChoice.BySubnet());
        look();
        assertThat(bench.keeper.held().getFirst().interfaces()).isEqualTo("eth0 eth1");
        bench.takeTold();

        bench.addresses.removeByHand(outside);
        bench.keeper.observe(new NetworkEvent.AddressRemoved(ETH1, outside, 24), bench.lease());
        look();
        assertThat(bench.takeTold()).as("as while DHCP renews").isEmpty();

        change(new Link(ETH1, "eth1", SimulatedLinkTable.up(ETH1, "eth1").mac(), false, false));
        assertThat(bench.takeTold()).containsExactly("bound []", "cannot hold gw: INTERFACE_LOST");
        assertThat(bench.keeper.interfacesFor(wanted)).isEmpty();
    }

    @Test
    void aSingleCopyOfAnAddressOnAnotherInterfaceIsNoSubnetOfItsOwn() {
        InetAddress routed = InetAddress.ofLiteral("198.51.100.10");
        bench.addresses.addStrange(ETH1, routed, 32);
        wanted = gateway(new InterfaceChoice.BySubnet());

        assertThat(bench.keeper.interfacesFor(wanted).values())
                .singleElement()
                .satisfies(
                        links -> assertThat(links).allMatch(link -> link.now().index() == ETH0));
        assertThat(bench.keeper.separateSubnets().wasFound(routed)).isFalse();
    }

    @Test
    void releasesAVipOnceTheLogSaysThatAnAddressHasASubnetOfItsOwn() {
        wanted = gateway(new InterfaceChoice.BySubnet());
        look();
        assertThat(bench.keeper.held().getFirst().interfaces()).isEqualTo("eth0");

        bench.keeper.requireSubnets(Set.copyOf(wanted.getFirst().ips()));
        look();
        assertThat(bench.keeper.held()).isEmpty();
        assertThat(bench.takeTold()).contains("cannot hold gw: INTERFACE_LOST");
    }

    @Test
    void bindsAnAddressToTheInterfaceThatItNamesOrNothing() {
        wanted = gateway(InterfaceChoice.of(" 198.51.100.10=eth1"));
        look();
        assertThat(bench.keeper.held().getFirst().holdings())
                .extracting(Message.Holding::interfaceName)
                .containsExactly("eth0", "eth1");

        bench.links.remove(ETH1);
        bench.keeper.observe(new NetworkEvent.LinkRemoved(ETH1, "eth1"), bench.lease());
        assertThat(bench.keeper.held()).isEmpty();
        assertThat(bench.keeper.interfacesFor(wanted)).isEmpty();
    }

    private static List<AssignedVip> gateway(InterfaceChoice choice) {
        return List.of(new AssignedVip(
                "gw",
                new GrantNumber(1),
                List.of(VipAddress.parse("192.0.2.10/24"), VipAddress.parse("198.51.100.10/24")),
                choice,
                false,
                Optional.empty()));
    }

    private List<AssignedVip> wanted = List.of();

    private void hold(String choice) {
        wanted = List.of(new AssignedVip(
                "web",
                new GrantNumber(1),
                List.of(VipAddress.parse("192.0.2.10/24")),
                InterfaceChoice.of(choice),
                false,
                Optional.empty()));
        look();
        assertThat(bench.takeTold()).containsExactly("bound [web]");
        bench.addresses.takeDone();
        bench.ports.takeSent();
    }

    private void look() {
        assertThat(bench.keeper.keep(wanted, bench.confirm().lease())).isFalse();
    }

    private void change(Link link) {
        bench.links.put(link);
        bench.keeper.observe(new NetworkEvent.LinkChanged(link), bench.lease());
    }

    private void assertMoved(int from, int to) {
        assertThat(bench.addresses.takeDone())
                .containsExactly("unbind 192.0.2.10/32 on " + from, "bind 192.0.2.10/32 for 1s on " + to);
        assertThat(bench.takeTold()).containsExactly("bound []", "bound [web]");
        assertThat(bench.gates.passes(InetAddress.ofLiteral("192.0.2.10"))).isTrue();
        assertThat(bench.ports.takeSent()).hasSize(2);
    }
}
