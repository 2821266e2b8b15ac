package dev.quorumvip.agent.linux.nftables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.nftables.NftSourceNat.Intervals;
import dev.quorumvip.agent.model.cluster.Network;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IntervalsTest {
    private static List<Key> of(String... networks) {
        return Intervals.of(Stream.of(networks).map(Network::parse).toList());
    }

    private static Key begin(String ip) {
        return Key.of(InetAddress.ofLiteral(ip));
    }

    private static Key behind(String ip) {
        return Key.behind(InetAddress.ofLiteral(ip).getAddress());
    }

    @Test
    void eachNetworkIsAnIntervalInOrder() {
        assertThat(of("192.0.2.0/24", "10.0.0.7"))
                .containsExactly(begin("10.0.0.7"), behind("10.0.0.8"), begin("192.0.2.0"), behind("192.0.3.0"));
    }

    /** The kernel refuses a set in which they overlap. */
    @Test
    void thoseThatOverlapOrTouchAreOne() {
        assertThat(of("10.244.1.0/24", "10.244.0.0/16", "10.244.1.7", "10.245.0.0/16", "10.244.0.0"))
                .containsExactly(begin("10.244.0.0"), behind("10.246.0.0"));
    }

    @Test
    void theLastAddressHasNoneBehindIt() {
        assertThat(of("0.0.0.0/0", "10.0.0.0/8")).containsExactly(begin("0.0.0.0"));
        assertThat(of("0.0.0.0/1", "128.0.0.0/1")).containsExactly(begin("0.0.0.0"));
        assertThat(of("ffff::/16")).containsExactly(begin("ffff::"));
        assertThat(of()).isEmpty();
    }
}
