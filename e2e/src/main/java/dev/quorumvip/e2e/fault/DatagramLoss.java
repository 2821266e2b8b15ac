package dev.quorumvip.e2e.fault;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.util.List;

/** Has nodes lose a share of the datagrams that their agents are sent, at random, by an nft rule in their namespaces. */
public final class DatagramLoss {
    /** The nft command that ends the loss. */
    public static final String END = "delete table inet loss";

    private DatagramLoss() {}

    public static void begin(List<Node> nodes, int percent) {
        for (Node node : nodes) {
            Programs.run(node.namespace().inside(List.of("nft", script(percent))));
        }
    }

    /** The nft commands for one node. */
    public static String script(int percent) {
        return """
                add table inet loss
                add chain inet loss incoming { type filter hook input priority 0 ; }
                add rule inet loss incoming udp dport %d numgen random mod 100 < %d counter drop
                """.formatted(StartOptions.CLUSTER_PORT, percent);
    }
}
