package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.connection.ServedAddress;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldAddressesTest {
    private static final ServedAddress WEB = served("192.0.2.10", 1);
    private static final ServedAddress DB = served("192.0.2.11", 2);

    @Test
    void anAddressThatCameAndWentIsSeenOnce() {
        HeldAddresses addresses =
                HeldAddresses.NONE.then(List.of(WEB)).then(List.of()).then(List.of(DB));

        assertThat(addresses.states()).containsExactly(List.of(WEB, DB), List.of(DB));
        assertThat(addresses.seen().states()).containsExactly(List.of(DB));
    }

    @Test
    void anAddressThatIsBackIsSeenOnlyUnderItsLastGrant() {
        ServedAddress again = served("192.0.2.10", 3);
        HeldAddresses addresses =
                HeldAddresses.NONE.then(List.of(WEB)).then(List.of()).then(List.of(again));

        assertThat(addresses.states()).containsExactly(List.of(again));
    }

    private static ServedAddress served(String ip, long grant) {
        return new ServedAddress(InetAddress.ofLiteral(ip), grant, 2, true);
    }
}
