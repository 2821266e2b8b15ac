package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class NftChangeTest {
    private static final InetAddress FOUR = InetAddress.ofLiteral("192.0.2.5");
    private static final InetAddress SIX = InetAddress.ofLiteral("2001:db8::5");

    @Test
    void namesAddressesAndPorts() {
        assertThat(adding("a", Key.of(FOUR))).isEqualTo("add 192.0.2.5 to nftables set 'a'");
        assertThat(adding("a", Key.of(SIX))).isEqualTo("add 2001:db8::5 to nftables set 'a'");
        assertThat(adding("a", Key.of(FOUR, 50000))).isEqualTo("add 192.0.2.5 port 50000 to nftables set 'a'");
        assertThat(adding("a", Key.of(SIX, 443))).isEqualTo("add 2001:db8::5 port 443 to nftables set 'a'");
    }

    @Test
    void doesNotShowOtherKeysAsAddresses() {
        assertThat(adding("a", Key.ofProtocol(0x800))).isEqualTo("add an element to nftables set 'a'");
        assertThat(adding("a", Key.of(FOUR), Key.of(SIX))).isEqualTo("add 2 elements to nftables set 'a'");
    }

    private static String adding(String set, Key... keys) {
        return new NftChange.AddElements(0, set, List.of(keys), 0).words();
    }
}
