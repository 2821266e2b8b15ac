package dev.quorumvip.elect.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.BoundAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnAddressCheckTest {
    private static final int LO = 1;
    private static final int ETH0 = 3;
    private static final int ETH1 = 4;
    private static final VipAddress VIP = VipAddress.parse("192.0.2.5/24");
    private static final VipAddress VIP6 = VipAddress.parse("2001:db8::5/64");

    @Test
    void isTheOnlyAddressOfItsKindOnItsInterface() {
        BoundAddress vip = strange(ETH0, "192.0.2.5", 24);
        assertThat(own(VIP, vip, strange(ETH1, "192.0.2.11", 24), strange(ETH0, "2001:db8::11", 64)))
                .contains(vip);
        BoundAddress vip6 = strange(ETH0, "2001:db8::5", 64);
        assertThat(own(VIP6, vip6, strange(ETH0, "fe80::1", 64), strange(ETH0, "192.0.2.11", 24)))
                .contains(vip6);
    }

    @Test
    void mayBeOnLoopbackIfRoutesLeadThere() {
        BoundAddress vip = strange(LO, "192.0.2.5", 32);
        assertThat(own(VIP, strange(LO, "127.0.0.1", 8), vip)).contains(vip);
    }

    @Test
    void mayHaveALifetimeFromDhcp() {
        BoundAddress vip = new BoundAddress(VIP.ip(), 24, ETH0, false, Optional.of(Duration.ofHours(1)));
        assertThat(own(VIP, vip)).contains(vip);
    }

    /** vip-manager leaves its address when it is stopped. */
    @Test
    void isNotAnAddressBesideTheMachinesOwn() {
        assertThat(own(VIP, strange(ETH0, "192.0.2.11", 24), strange(ETH0, "192.0.2.5", 24)))
                .isEmpty();
    }

    @Test
    void isNotOneThatAnElectorLeft() {
        assertThat(own(VIP, ours("192.0.2.5"))).isEmpty();
    }

    @Test
    void isStillTheOnlyOneBesideOtherVips() {
        BoundAddress vip = strange(ETH0, "192.0.2.5", 24);
        assertThat(own(VIP, ours("192.0.2.6"), vip)).contains(vip);
    }

    private static Optional<BoundAddress> own(VipAddress vip, BoundAddress... all) {
        return OwnAddressCheck.among(List.of(all), vip);
    }

    private static BoundAddress strange(int interfaceIndex, String ip, int prefixLength) {
        return new BoundAddress(InetAddress.ofLiteral(ip), prefixLength, interfaceIndex, false, Optional.empty());
    }

    private static BoundAddress ours(String ip) {
        return new BoundAddress(InetAddress.ofLiteral(ip), 32, ETH0, true, Optional.of(Duration.ofSeconds(1)));
    }
}
