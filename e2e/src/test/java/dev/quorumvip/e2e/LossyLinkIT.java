package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.DatagramLoss;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import org.junit.jupiter.api.Test;

/** The holder misses many datagrams, and keeps its session. The cluster is not shared, because it avoids that node afterwards. */
class LossyLinkIT extends ClusterFixture {

    /** With twenty renewals for each lease, the losses do not add up to an expiry. */
    @Override
    void startAgents() {
        cluster.found(nodes(), "--renew-interval", "100ms");
    }

    @Test
    void theVipMovesToANodeWithACleanLink() {
        Node holder = holder();
        Programs.Outcome outcome = nft(holder, DatagramLoss.script(40));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        try {
            Node successor = awaitMovedFrom(holder);
            awaitTrue(
                    "the link is given as the reason",
                    () -> rest(successor)
                            .request("GET", "/v1/vips/default", "")
                            .body()
                            .contains("INTERFACE_LOST"));
        } finally {
            nft(holder, DatagramLoss.END);
        }
    }
}
