package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.bench.calm.DatagramLoss;
import dev.quorumvip.e2e.net.Command;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The holder misses many datagrams, and keeps its session. The cluster is not shared, because it avoids that node afterwards. */
@Tag("nightly")
class LossyLinkIT extends ClusterFixture {
    /** The leader needs some ten seconds of renewals, and counts anew after an election. */
    private static final Duration MOVED = Duration.ofMinutes(1);

    @Test
    void theVipMovesToANodeWithACleanLink() {
        Node holder = holder();
        Command.Outcome outcome = nft(holder, DatagramLoss.script(40));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        try {
            Node successor = awaitMovedFrom(holder, MOVED);
            awaitTrue(
                    "the link is given as the reason",
                    READY,
                    () -> rest(successor)
                            .request("GET", "/v1/vips/default", "")
                            .body()
                            .contains("INTERFACE_LOST"));
        } finally {
            nft(holder, DatagramLoss.END);
        }
    }
}
