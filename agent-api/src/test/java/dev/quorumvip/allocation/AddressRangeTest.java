package dev.quorumvip.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressRangeTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.0/24, 192.0.2.1, 192.0.2.254",
        "192.0.2.4/30, 192.0.2.5, 192.0.2.6",
        "192.0.2.4/31, 192.0.2.4, 192.0.2.5",
        "192.0.2.5/32, 192.0.2.5, 192.0.2.5",
        "192.0.2.0-192.0.2.255, 192.0.2.0, 192.0.2.255",
        "2001:db8::/64, 2001:db8::1, 2001:db8::ffff:ffff:ffff:ffff",
        "2001:db8::8/126, 2001:db8::9, 2001:db8::b",
        "2001:db8::8/127, 2001:db8::8, 2001:db8::9",
        "2001:DB8::1-2001:db8:0:0::00ff, 2001:db8::1, 2001:db8::ff"
    })
    void leavesOutWhatNoHostCanHaveOfACidrAndNothingOfARange(String text, String first, String last) {
        AddressRange range = AddressRange.parse(text);

        assertThat(range.first()).hasToString(first);
        assertThat(range.last()).hasToString(last);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.5|'192.0.2.5' is neither a CIDR nor a range",
                "192.0.2.5/24|'192.0.2.5/24' is an address and not a network (the network is 192.0.2.0/24)",
                "192.0.2.0/33|'192.0.2.0/33' has a prefix length greater than 32",
                "192.0.2.9-192.0.2.5|'192.0.2.9-192.0.2.5' begins after its end",
                "2001:db8::9-2001:db8::5|'2001:db8::9-2001:db8::5' begins after its end",
                "192.0.2.9-2001:db8::5|'192.0.2.9-2001:db8::5' mixes address families",
                "192.0.2.9-|'' is not an IP address",
                "192.0.02.9-192.0.2.10|'192.0.02.9' is not an IP address",
                "223.0.0.0-224.0.0.1|'223.0.0.0-224.0.0.1' contains invalid host addresses",
                "0.0.0.0/0|'0.0.0.0/0' contains invalid host addresses"
            })
    void saysWhatIsWrong(String text, String message) {
        assertThatThrownBy(() -> AddressRange.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void countsNoAddressTwice() {
        List<AddressRange> ranges = Stream.of("192.0.2.20-192.0.2.29", "192.0.2.10-192.0.2.24", "192.0.2.12/32")
                .map(AddressRange::parse)
                .toList();

        assertThat(AddressRange.merged(ranges).stream()
                        .map(AddressRange::size)
                        .reduce(BigInteger.ZERO, BigInteger::add))
                .isEqualTo(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.5", "0.0.0.1", "255.255.255.255", "2001:db8::5", "::1", "ffff::", "fe80::1:0"})
    void writesAnAddressAsItIsRead(String text) {
        assertThat(Address.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.1", "1", "192.0.2", "192.0.2.256", "web", "192.0.2.1 "})
    void takesNothingElseForAnAddress(String text) {
        assertThatThrownBy(() -> Address.parse(text)).hasMessage("'" + text + "' is not an IP address");
    }

    @Test
    void saysWhatToWriteForAMappedOrScopedAddress() {
        assertThatThrownBy(() -> Address.parse("::ffff:192.0.2.1")).hasMessageEndingWith("write 192.0.2.1");
        assertThatThrownBy(() -> Address.parse("fe80::1%eth0")).hasMessageContaining("has a zone");
    }
}
