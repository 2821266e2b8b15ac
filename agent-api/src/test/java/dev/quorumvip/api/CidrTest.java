package dev.quorumvip.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CidrTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.133/25, 192.0.2.128/25, 192.0.2.255",
        "192.0.2.5/32, 192.0.2.5/32, 192.0.2.5",
        "192.0.2.5/0, 0.0.0.0/0, 255.255.255.255",
        "2001:DB8::0105/120, 2001:db8::100/120, 2001:db8::1ff",
        "::5/126, ::4/126, ::7"
    })
    void knowsTheEndsOfItsNetwork(String text, String network, String last) {
        Cidr cidr = Cidr.parse(text);

        assertThat(cidr.network()).hasToString(network);
        assertThat(Cidr.address(cidr.last(), Cidr.bits(cidr.ip()))).isEqualTo(IpText.parse(last));
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.5/24, 192.0.2.255, true, true",
        "192.0.2.5/24, 192.0.3.0, false, false",
        "192.0.2.5/32, 192.0.2.5, true, false",
        "::/0, 192.0.2.5, false, false"
    })
    void containsOnlyAddressesOfItsFamilyAndPrefix(String cidr, String ip, boolean contains, boolean inSubnet) {
        assertThat(Cidr.parse(cidr).contains(IpText.parse(ip))).isEqualTo(contains);
        assertThat(Cidr.parse(cidr).hasInSubnet(IpText.parse(ip))).isEqualTo(inSubnet);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.0.2",
                "192.2",
                "3221225985",
                "192.0.2.010",
                "192.0.2.256",
                "",
                "example.org",
                "[::1]",
                "fe80::1%1",
                "::ffff:192.0.2.1",
                "2001:00db8::1"
            })
    void refusesTheFormsThatOnlyTheJdkTakesForAddresses(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> IpText.parse(text))
                .withMessageContaining("'" + text + "'");
        assertThatIllegalArgumentException().isThrownBy(() -> Cidr.parse(text + "/24"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.5", "192.0.2.5/", "192.0.2.5/33", "192.0.2.5/+8", "192.0.2.5/8/8", "::1/129"})
    void refusesAWrongPrefix(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Cidr.parse(text)).withMessageContaining(text);
    }
}
