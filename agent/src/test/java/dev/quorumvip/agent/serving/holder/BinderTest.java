package dev.quorumvip.agent.serving.holder;

import static dev.quorumvip.agent.serving.holder.HolderBench.ETH0;
import static dev.quorumvip.agent.serving.holder.HolderBench.ETH1;
import static dev.quorumvip.agent.serving.holder.HolderBench.EXTEND_EVERY;
import static dev.quorumvip.agent.serving.holder.HolderBench.LEASE;
import static dev.quorumvip.agent.serving.holder.HolderBench.LIFETIME;
import static dev.quorumvip.agent.serving.holder.HolderBench.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable.Call;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** VIPs with several addresses: all of them are on the interface, or none. */
class BinderTest {
    private static final Link LINK = SimulatedLinkTable.up(ETH0, "eth0");
    private static final InetAddress FOUR = InetAddress.ofLiteral("192.0.2.10");
    private static final InetAddress SIX = InetAddress.ofLiteral("2001:db8::10");
    private static final InetAddress OTHER_FOUR = InetAddress.ofLiteral("192.0.2.11");
    private static final InetAddress OTHER_SIX = InetAddress.ofLiteral("2001:db8::11");

    private final HolderBench bench = new HolderBench();
    private final BindingTable holdings = new BindingTable();
    private final SessionLease lease = HolderBench.lease(1);
    private final Binder binder = new Binder(
            bench.addresses,
            bench.announcer,
            bench.clock,
            new Gates(bench.gates),
            new FencePlan(WINDOW, LIFETIME, LEASE),
            holdings,
            new UnfinishedCalls(),
            HolderRules.DEFAULTS,
            bench);
    private final HeldVip web = held("web", 1, FOUR, SIX);
    private final HeldVip db = held("db", 2, OTHER_FOUR, OTHER_SIX);

    @Test
    void bindsAllAddressesOfEach() {
        HolderBench.confirm(lease, bench.clock.nanos());
        assertThat(binder.bind(List.of(web, db), lease)).isTrue();
        assertThat(bench.addresses.ours())
                .containsExactly(
                        "192.0.2.10/32", "2001:db8:0:0:0:0:0:10/128", "192.0.2.11/32", "2001:db8:0:0:0:0:0:11/128");
        assertThat(bench.gates.guarded()).hasSize(4);
        assertThat(holdings.list()).containsExactly(web, db);
        for (InetAddress ip : List.of(FOUR, SIX, OTHER_FOUR, OTHER_SIX)) {
            assertThat(bench.gates.passes(ip)).isTrue();
        }
    }

    @Test
    void extendsNoVipWithoutALeaseThatSharesABatchWithAKeptOne() {
        HolderBench.confirm(lease, bench.clock.nanos());
        assertThat(binder.bind(List.of(web, db), lease)).isTrue();

        binder.keepWithoutLease(holdings.those(web::equals));

        assertThat(holdings.list()).containsExactly(web);
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.10/32", "2001:db8:0:0:0:0:0:10/128");
    }

    @Test
    void bindsNoneOfThoseOfWhichOneIsRefused() {
        bench.addresses.refuse(SIX);
        HolderBench.confirm(lease, bench.clock.nanos());
        assertThat(binder.bind(List.of(web, db), lease)).isTrue();
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.11/32", "2001:db8:0:0:0:0:0:11/128");
        assertThat(bench.gates.guarded()).hasSize(2);
        assertThat(bench.takeTold()).contains("cannot hold web: BIND_FAILED", "bound [db]");
        assertThat(bench.refusedByKernel()).isEqualTo(1);
        assertThat(bench.announcer.announces(FOUR)).isFalse();
    }

    @Test
    void letsGoOfAllAddressesWhenOneCannotBeExtended() {
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.bind(List.of(web, db), lease);
        bench.addresses.refuse(OTHER_FOUR);
        bench.clock.advance(EXTEND_EVERY);
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.extendLifetimes(lease);
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.10/32", "2001:db8:0:0:0:0:0:10/128");
        assertThat(bench.takeTold()).contains("cannot hold db: BIND_FAILED");
    }

    @Test
    void takesAllAddressesOff() {
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.bind(List.of(web, db), lease);
        binder.letGo(List.of(holding(web)), "a test");
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.11/32", "2001:db8:0:0:0:0:0:11/128");
        assertThat(bench.gates.guarded()).hasSize(2);
        assertThat(holdings.at(AddressOnLink.single(ETH0, SIX))).isNull();
        assertThat(holdings.at(AddressOnLink.single(ETH0, OTHER_SIX))).isNotNull();
    }

    @Test
    void takesOffOnlyWhatIsLeftOfAVipThatSomebodyTookOffInPart() {
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.bind(List.of(web), lease);
        bench.addresses.removeByHand(FOUR);
        bench.addresses.takeDone();
        binder.letGo(List.of(holding(web)), "a test");
        assertThat(bench.addresses.takeDone()).containsExactly("unbind 2001:db8:0:0:0:0:0:10/128 on 3");
        assertThat(bench.gates.guarded()).isEmpty();
        assertThat(holdings.isEmpty()).isTrue();
    }

    @Test
    void takesOffWhatSomebodyElsePutThereUnderAnotherPrefix() throws IOException {
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.bind(List.of(web, db), lease);
        bench.addresses.addStrange(ETH0, FOUR, 24);
        bench.addresses.addStrange(ETH1, FOUR, 24);
        bench.addresses.addStrange(ETH0, OTHER_FOUR, 24);
        binder.letGo(List.of(holding(web)), "a test");
        assertThat(bench.addresses.list())
                .extracting(BoundAddress::place)
                .containsExactlyInAnyOrder(
                        AddressOnLink.single(ETH0, OTHER_FOUR),
                        AddressOnLink.single(ETH0, OTHER_SIX),
                        new AddressOnLink(ETH1, FOUR, 24),
                        new AddressOnLink(ETH0, OTHER_FOUR, 24));
        assertThat(bench.gates.guarded()).hasSize(2);
    }

    @Test
    void keepsTheGatesClosedBeforeAVipThatCannotBeTakenOff() {
        HolderBench.confirm(lease, bench.clock.nanos());
        binder.bind(List.of(web), lease);
        bench.addresses.fail(Call.UNBIND);
        binder.letGo(List.of(holding(web)), "a test");
        assertThat(bench.takeTold()).contains("unbind failed web");
        assertThat(bench.gates.guarded()).hasSize(2);
        assertThat(bench.gates.passes(FOUR)).isFalse();
        assertThat(bench.gates.passes(SIX)).isFalse();
    }

    private Binding holding(HeldVip held) {
        return holdings.all().stream()
                .filter(h -> h.what().equals(held))
                .findFirst()
                .orElseThrow();
    }

    private HeldVip held(String name, long grant, InetAddress... ips) {
        return new HeldVip(
                HolderBench.vip(name, grant, ips[0].getHostAddress() + "/24"),
                List.of(ips),
                new LiveLink(LINK),
                bench.clock.nanos(),
                HolderBench.WALL.toEpochMilli());
    }
}
