package dev.quorumvip.agent.linux.frames;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibpcapTest {
    @ParameterizedTest
    @CsvSource({
        "libpcap version 0.9.8, 100",
        "libpcap version 1.9.1 (with TPACKET_V3), 100",
        "libpcap version 1.10.0 (with TPACKET_V3), 10000",
        "libpcap version 2.0.0, 10000"
    })
    void waitsLongOnlyWhereACloseWakesTheReceiver(String version, int millis) {
        assertThat(Libpcap.readTimeoutMillis(version)).isEqualTo(millis);
    }
}
