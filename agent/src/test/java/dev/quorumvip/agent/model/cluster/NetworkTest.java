package dev.quorumvip.agent.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTest {
    @ParameterizedTest
    @CsvSource({
        "10.244.1.7, 10.244.1.7",
        "10.244.1.7/32, 10.244.1.7",
        "10.244.0.0/16, 10.244.0.0/16",
        "0.0.0.0/0, 0.0.0.0/0",
        "2001:DB8:0::/48, 2001:db8::/48",
        "2001:db8::7, 2001:db8::7"
    })
    void readsNetworksAndSingleAddresses(String text, String written) {
        assertThat(Network.parse(text)).hasToString(written).isEqualTo(Network.parse(written));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "web",
                "10.1",
                "010.0.0.1",
                "10.0.0.0/",
                "10.0.0.0/08",
                "10.0.0.0/33",
                "10.0.0.1/8",
                "::ffff:10.0.0.1",
                "fe80::1%lo",
                "2001:db8::1/64",
                "2001:db8::/129",
                "10.0.0.0-10.0.0.9"
            })
    void refusesWhatIsNeither(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Network.parse(text));
    }

    @Test
    void containsItselfAndWhatLiesWithin() {
        Network network = Network.parse("10.244.0.0/16");
        assertThat(network.contains(network)).isTrue();
        assertThat(network.contains(Network.parse("10.244.7.0/24"))).isTrue();
        assertThat(network.contains(Network.parse("10.245.0.1"))).isFalse();
        assertThat(network.contains(Network.parse("10.0.0.0/8"))).isFalse();
        assertThat(Network.parse("::/0").contains(network)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "10.244.1.7, 10.244.1.8",
        "10.244.1.255, 10.244.2.0",
        "10.128.0.0/9, 11.0.0.0",
        "2001:db8::/64, 2001:db8:0:1::",
        "128.0.0.0/1,",
        "255.255.255.255,",
        "::/0,"
    })
    void knowsWhatComesBehindIt(String network, String behind) {
        assertThat(Network.parse(network).behind().map(NetworkTest::text).orElse(null))
                .isEqualTo(behind);
    }

    private static String text(byte[] octets) {
        try {
            return IpText.of(InetAddress.getByAddress(octets));
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }
}
