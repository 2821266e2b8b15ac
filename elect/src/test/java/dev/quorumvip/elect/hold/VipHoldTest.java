package dev.quorumvip.elect.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable.Call;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.fence.SimulatedKernelFence;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import dev.quorumvip.agent.serving.layer2.announcement.SimulatedFramePorts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VipHoldTest {
    private static final int ETH0 = 3;
    private static final VipAddress VIP = VipAddress.parse("192.0.2.5/24");
    private static final HoldTiming TIMING = HoldTiming.byKernelFence(Duration.ofSeconds(1), Duration.ofSeconds(10));

    private final SettableClock clock = new SettableClock();
    private final SimulatedAddressTable addresses = new SimulatedAddressTable(clock, ETH0);
    private final SimulatedLinkTable links = new SimulatedLinkTable();
    private final SimulatedRouteTable routes = new SimulatedRouteTable(ETH0);
    private final SimulatedFramePorts ports = new SimulatedFramePorts();
    private final SimulatedKernelFence gates = new SimulatedKernelFence(clock);
    private final List<String> told = new ArrayList<>();
    private final VipHold hold;

    VipHoldTest() {
        links.put(SimulatedLinkTable.up(ETH0, "eth0"));
        hold = new VipHold(
                addresses,
                links,
                routes,
                new Announcer(ports, clock, RouterRole.HOST, new NoFrames(), kind -> {}),
                clock,
                InstantSource.fixed(Instant.EPOCH),
                gates,
                TIMING,
                VIP,
                "eth0",
                new TestListener());
    }

    @Test
    void bindsAndAnnouncesWhenItLeads() throws IOException {
        hold.lead(clock.nanos());
        assertThat(bound()).isTrue();
        assertThat(gates.passes(VIP.ip())).isTrue();
        assertThat(ports.takeSent())
                .isNotEmpty()
                .allMatch(sent -> sent.address().equals(VIP.ip()));
        assertThat(told).containsExactly("bound true");
    }

    @Test
    void repeatsTheFirstAnnouncementOnTimeAlthoughItsTimerWasSetWhileIdle() {
        List<Long> delays = new ArrayList<>();
        hold.useTimer(delays::add);
        long idle = hold.tick();

        hold.lead(clock.nanos());
        ports.takeSent();

        assertThat(delays).hasSize(1).allMatch(delay -> delay < idle);
        clock.advance(Duration.ofNanos(delays.getFirst()));
        hold.tick();
        assertThat(ports.takeSent()).isNotEmpty();
    }

    @Test
    void removesTheAddressBeforeResignReturns() throws IOException {
        hold.lead(clock.nanos());
        hold.resign("told to");
        assertThat(bound()).isFalse();
        assertThat(told).containsExactly("bound true", "bound false");
        hold.tick();
        assertThat(bound()).isFalse();
    }

    @Test
    void theKernelServesTheVipOnlyUntilTheLeaseEnds() {
        hold.lead(clock.nanos());
        clock.advance(Duration.ofMillis(300));
        long proven = clock.nanos();
        clock.advance(Duration.ofMillis(200));
        hold.extend(proven);
        clock.advance(Duration.ofMillis(697));
        assertThat(gates.passes(VIP.ip())).isTrue();
        clock.advance(Duration.ofMillis(1));
        assertThat(gates.passes(VIP.ip())).as("by the kernel alone").isFalse();
    }

    @Test
    void removesTheAddressWhenItWakesUpTooLate() throws IOException {
        hold.lead(clock.nanos());
        clock.advance(Duration.ofMillis(999));
        hold.tick();
        assertThat(bound()).isFalse();
    }

    /** A proof that took long to arrive leaves too little time. */
    @Test
    void bindsNothingWithAProofThatIsNearlyOver() throws IOException {
        long asked = clock.nanos();
        clock.advance(Duration.ofMillis(600));
        hold.lead(asked);
        assertThat(bound()).isFalse();
        hold.extend(clock.nanos());
        assertThat(bound()).isTrue();
    }

    @Test
    void servesTheVipAgainWhenItLeadsAgain() throws IOException {
        hold.lead(clock.nanos());
        hold.resign("lost");
        ports.takeSent();
        hold.lead(clock.nanos());
        assertThat(bound()).isTrue();
        assertThat(gates.passes(VIP.ip())).isTrue();
        assertThat(ports.takeSent()).isNotEmpty();
    }

    @Test
    void addsTheAddressAgainThatSomebodyRemoved() throws IOException {
        hold.lead(clock.nanos());
        addresses.removeByHand(VIP.ip());
        hold.observe(new NetworkEvent.AddressRemoved(ETH0, VIP.ip(), 32));
        assertThat(bound()).isTrue();
    }

    @Test
    void cannotHoldTheVipWithoutItsInterface() throws IOException {
        hold.lead(clock.nanos());
        Link down = new Link(ETH0, "eth0", SimulatedLinkTable.up(ETH0, "eth0").mac(), true, false);
        links.put(down);
        hold.observe(new NetworkEvent.LinkChanged(down));
        assertThat(bound()).isFalse();
        assertThat(told)
                .contains("cannot hold: interface lost")
                .endsWith("able false, the interface eth0 cannot be used");
    }

    @Test
    void removesOnlyTheVipThatAnEarlierRunHasLeft() throws IOException {
        VipAddress another = VipAddress.parse("192.0.2.6/24");
        addresses.bind(ETH0, VIP.ip(), 32, Duration.ofSeconds(5));
        addresses.bind(ETH0, another.ip(), 32, Duration.ofSeconds(5));
        assertThat(VipHold.clearLeftover(addresses, VIP)).containsExactly(AddressOnLink.single(ETH0, VIP.ip()));
        assertThat(addresses.listOurs()).extracting(BoundAddress::ip).containsExactly(another.ip());
    }

    /** vip-manager leaves it there when it is stopped. */
    @Test
    void removesTheVipWithThePrefixOfVipManager() throws IOException {
        addresses.addStrange(ETH0, VIP.ip(), 24);
        assertThat(VipHold.clearLeftover(addresses, VIP)).containsExactly(new AddressOnLink(ETH0, VIP.ip(), 24));
        assertThat(addresses.list()).isEmpty();
    }

    @Test
    void removesTheVipThatAnotherProgramAddsLaterAndKeepsItsOwn() throws IOException {
        addStrange();
        assertThat(addresses.list()).as("without the lock").isEmpty();
        hold.lead(clock.nanos());
        addStrange();
        assertThat(addresses.list()).extracting(BoundAddress::prefixLength).containsExactly(32);
        addresses.takeDone();
        hold.observe(new NetworkEvent.AddressAdded(addresses.list().getFirst()));
        assertThat(addresses.takeDone()).as("its own").isEmpty();
    }

    /** The kernel's answer may be lost while many addresses change. */
    @Test
    void looksAgainAfterItCouldNotListTheAddresses() throws IOException {
        hold.lead(clock.nanos());
        addresses.fail(Call.LIST);
        addStrange();
        hold.tick();
        assertThat(told).containsExactly("bound true");
        addresses.mend(Call.LIST);
        assertThat(addresses.list()).hasSize(2);
        hold.tick();
        assertThat(addresses.list()).extracting(BoundAddress::prefixLength).containsExactly(32);
    }

    @Test
    void endsIfItCannotRemoveTheVipThatAnotherProgramAdded() {
        addresses.fail(Call.UNBIND);
        addStrange();
        assertThat(told)
                .containsExactly("fault: another program added the VIP 192.0.2.5 to this machine, and the elector "
                        + "failed to remove it. Check whether vip-manager is still running");
    }

    private void addStrange() {
        addresses.addStrange(ETH0, VIP.ip(), 24);
        hold.observe(new NetworkEvent.AddressAdded(new BoundAddress(VIP.ip(), 24, ETH0, false, Optional.empty())));
    }

    private boolean bound() throws IOException {
        return addresses.list().stream()
                .anyMatch(address -> new AddressOnLink(address.interfaceIndex(), address.ip(), address.prefixLength())
                        .equals(AddressOnLink.single(ETH0, VIP.ip())));
    }

    private final class TestListener implements VipHold.Listener {
        @Override
        public void bound(boolean bound) {
            told.add("bound " + bound);
        }

        @Override
        public void able(boolean able, String why) {
            told.add("able " + able + ", " + why);
        }

        @Override
        public void cannotHold(String why) {
            told.add("cannot hold: " + why);
        }

        @Override
        public void fault(String what, Exception cause) {
            told.add("fault: " + what);
        }
    }

    private static final class NoFrames implements FrameListener {
        @Override
        public void onFailure(FramePortException failure) {}
    }
}
