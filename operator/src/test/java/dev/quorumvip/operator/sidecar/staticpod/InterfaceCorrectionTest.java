package dev.quorumvip.operator.sidecar.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.allocation.Address;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterfaceCorrectionTest {
    private static final Map<String, List<String>> SUBNETS = Map.of(
            "eth0", List.of("192.0.2.0/24", "2001:db8::/64"),
            "eth1", List.of("10.0.0.0/24", "10.1.0.0/24"),
            "kube-ipvs0", List.of("203.0.113.5/32"));

    @ParameterizedTest
    @CsvSource({
        "192.0.2.5/24, true",
        "192.0.2.5/32, true",
        "2001:db8::5/64, true",
        "10.0.0.5/24, false",
        "10.1.0.5/24, false",
        "198.51.100.5/24, false",
        "203.0.113.5/32, false"
    })
    void onlyASubnetOfAnotherInterfaceCounts(String vip, boolean elsewhere) {
        assertThat(InterfaceCorrection.belongsElsewhere(List.of(vip), SUBNETS, Address.parse("10.0.0.11")))
                .isEqualTo(elsewhere);
    }
}
