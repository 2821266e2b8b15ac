package dev.quorumvip.agent.serving.holder;

import static dev.quorumvip.agent.serving.holder.HolderBench.ETH0;
import static dev.quorumvip.agent.serving.holder.HolderBench.ETH1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** VIPs that change under their grant, and two that share a link-local address. */
class ChangedVipTest {
    private static final String ONE = "192.0.2.10/24";
    private static final String TWO = "192.0.2.11/24";
    private static final String GATEWAY = "fe80::1/64";

    private final HolderBench bench = new HolderBench().confirm();

    @Test
    void addsAndRemovesOneAddressWithoutTouchingTheOther() {
        hold(vip("web", 1, "", ONE));

        assertThat(hold(vip("web", 1, "", ONE, TWO))).containsExactly("bind 192.0.2.11/32 for 1s on " + ETH0);
        assertThat(bench.gates.passes(ip(TWO))).isTrue();
        assertThat(bench.announcer.announces(ip(TWO))).isTrue();

        assertThat(hold(vip("web", 1, "", TWO))).singleElement().asString().startsWith("unbind 192.0.2.10/32");
        assertThat(bench.gates.guarded()).containsExactly("192.0.2.11");
        assertThat(bench.gates.passes(ip(TWO))).isTrue();
        assertThat(bench.announcer.announces(ip(ONE))).isFalse();

        bench.clock.advance(HolderBench.EXTEND_EVERY);
        bench.confirm();
        assertThat(hold(vip("web", 1, "", TWO))).singleElement().asString().startsWith("extend 192.0.2.11/32");
    }

    @Test
    void touchesNoAddressWhenNamePrefixOrTheWordingOfTheInterfaceChange() {
        hold(vip("web", 1, "", ONE));
        bench.gates.takeDone();

        assertThat(hold(vip("shop", 1, "eth0", "192.0.2.10/25"))).isEmpty();

        assertThat(bench.gates.takeDone()).isEmpty();
        assertThat(bench.takeTold()).last().isEqualTo("bound [shop]");
    }

    @Test
    void movesToAnotherInterfaceAndReleasesAVipThatHasNone() {
        hold(vip("web", 1, "", ONE));

        assertThat(hold(vip("web", 1, "eth1", ONE))).last().isEqualTo("bind 192.0.2.10/32 for 1s on " + ETH1);

        hold(vip("web", 1, "eth7", ONE));
        assertThat(bench.addresses.ours()).isEmpty();
        assertThat(bench.takeTold()).contains("cannot hold web: VIP_CHANGED");
    }

    @Test
    void keepsTheVipWhenTheKernelRefusesAnAddedAddress() {
        hold(vip("web", 1, "", ONE));
        bench.takeTold();
        bench.addresses.refuse(ip(TWO));

        hold(vip("web", 1, "", ONE, TWO));

        assertThat(bench.addresses.ours()).hasSize(1);
        assertThat(bench.gates.guarded()).containsExactly("192.0.2.10");
        assertThat(bench.takeTold()).isEmpty();
    }

    @Test
    void removesAnAddressAtOnceButAddsOneOnlyAfterARecentRound() {
        hold(vip("web", 1, "", ONE, "192.0.2.12/24"));
        bench.clock.advance(HolderBench.WINDOW);

        assertThat(bench.keeper.keep(List.of(vip("web", 1, "", ONE, TWO)), bench.lease()))
                .isTrue();

        assertThat(bench.keeper.held().getFirst().ips()).containsExactly(ip(ONE));
    }

    @Test
    void keepsTheGateOfALinkLocalAddressOpenUntilItsLastVipLeaves() {
        AssignedVip second = vip("lan2", 2, "eth1", GATEWAY);
        hold(vip("lan1", 1, "eth0", GATEWAY), second);
        assertThat(bench.addresses.ours()).hasSize(2);

        hold(second);
        assertThat(bench.addresses.ours()).hasSize(1);
        assertThat(bench.gates.passes(ip(GATEWAY))).isTrue();
        assertThat(bench.announcer.announces(ip(GATEWAY))).isTrue();

        hold();
        assertThat(bench.gates.guarded()).isEmpty();
    }

    @Test
    void releasesASecondVipWithTheSameAddressOnTheSameInterface() {
        hold(vip("lan1", 1, "eth0", GATEWAY), vip("lan2", 2, "", GATEWAY));

        assertThat(bench.takeTold()).containsExactly("cannot hold lan2: BIND_FAILED", "bound [lan1]");
    }

    /** Returns what was done to addresses. */
    private List<String> hold(AssignedVip... vips) {
        bench.keeper.keep(List.of(vips), bench.lease());
        return bench.addresses.takeDone();
    }

    private static AssignedVip vip(String name, long grant, String choice, String... addresses) {
        return new AssignedVip(
                name,
                new GrantNumber(grant),
                Stream.of(addresses).map(VipAddress::parse).toList(),
                InterfaceChoice.of(choice),
                false,
                Optional.empty());
    }

    private static InetAddress ip(String cidr) {
        return VipAddress.parse(cidr).ip();
    }
}
