package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Fleet;
import dev.quorumvip.e2e.net.Node;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The nodes have an MTU of 1,500. The switch drops what is larger than 1,280 bytes, and sends no ICMP error. */
class SmallMtuIT extends ClusterFixture {
    /** The log entry that moves a third of these is larger than a packet. */
    private static final int VIPS = 60;

    @Override
    void startAgents() {
        for (Node node : nodes()) {
            network.hub().ip("link", "set", node.port(), "mtu", "1280");
            // A veth passes large packets that the sender's kernel has not split yet.
            node.namespace().ip("link", "set", Node.INTERFACE, "gso_max_segs", "1");
        }
        super.startAgents();
    }

    @Test
    void manyVipsFailOverAndTheNodeCatchesUpAfterwards() throws Exception {
        new Fleet(cluster, VIPS).define();
        awaitTrue("each VIP has a holder", () -> haveAll(nodes()));
        Node holder = holder();

        cluster.agent(holder).kill();

        Node successor = awaitMovedFrom(holder);
        awaitTrue("the other nodes hold all VIPs", () -> haveAll(allBut(holder)));
        cluster.start(holder);
        awaitAllReady();
        move("default", holder);
        assertThat(awaitMovedFrom(successor)).isEqualTo(holder);
    }

    private static boolean haveAll(List<Node> nodes) {
        String addresses = String.join(
                "", nodes.stream().map(node -> node.namespace().ip("address")).toList());
        return IntStream.range(0, VIPS).allMatch(vip -> addresses.contains(Fleet.address(vip) + "/"));
    }
}
