package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Two nodes cannot reach each other, and both reach the third. */
class CutLinkIT extends SharedClusterFixture {

    /** The cluster avoids those two as leaders afterwards. */
    @Override
    boolean leavesItUsable() {
        return false;
    }

    @Test
    void aNodeThatTheLeaderDoesNotReachTakesWritesAndVips() {
        Node holder = holder();
        Node leader = cluster.awaitPresent(
                "another node than the holder leads", () -> leaderSeenBy(holder).filter(node -> !node.equals(holder)));
        Node third = allBut(holder, leader).getFirst();

        cut(leader, holder, "tcp");
        try {
            awaitTrue("the holder takes a write", () -> takesAWrite(holder));

            cut(leader, holder, "udp");
            awaitTrue("the third node leads", () -> leaderSeenBy(third).equals(Optional.of(third)));
            assertThat(holder()).isEqualTo(holder);

            move("default", leader);
            assertThat(awaitMovedFrom(holder)).isEqualTo(leader);
            move("default", holder);
            assertThat(awaitMovedFrom(leader)).isEqualTo(holder);
        } finally {
            nft(leader, "delete table inet firewall");
        }
    }

    private boolean takesAWrite(Node node) {
        String path = "/v1/members/" + node + "/labels";
        return rest(node).request("PUT", path, "{\"labels\":{\"cut\":\"yes\"}}").status() == 202;
    }

    private static void cut(Node node, Node from, String protocol) {
        Programs.Outcome outcome = nft(node, """
                table inet firewall {
                    chain input {
                        type filter hook input priority 0
                        ip saddr %1$s meta l4proto %2$s drop
                    }
                    chain output {
                        type filter hook output priority 0
                        ip daddr %1$s meta l4proto %2$s drop
                    }
                }
                """.formatted(from.address(), protocol));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }
}
