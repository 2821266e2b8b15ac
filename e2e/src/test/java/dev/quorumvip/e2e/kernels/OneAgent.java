package dev.quorumvip.e2e.kernels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole agent with the default lease. Only {@link Guest} runs this test. */
class OneAgent {
    private static final String IPV4 = TestNetwork.SUBNET + "50";
    private static final String IPV6 = TestNetwork.SUBNET6 + "50";
    private static final List<String> VIPS = List.of(IPV4, IPV6);
    private static final int ECHO_PATIENCE_MILLIS = 1_000;

    /** Longer than both the lease and the addresses' lifetime. */
    private static final Duration MANY_LEASES = Duration.ofSeconds(4);

    @Test
    void servesBothFamiliesAndFallsSilentWhileItIsStopped(@TempDir Path directory) throws Exception {
        TestNetwork network = TestNetwork.create(1);
        try (Cluster cluster = Cluster.on(network, directory)) {
            Node node = network.nodes().getFirst();
            AgentRest rest = cluster.rest(node);
            cluster.start(node, cluster.optionsAlone(node).with("--kernel-fence", "required"));
            cluster.awaitTrue("the agent is ready", rest::ready);
            assertThat(rest.metric("quorumvip_fence_layer_armed", "layer=\"nftables\""))
                    .isEqualTo(1);

            String definition = "{\"addresses\":[\"%s/24\",\"%s/64\"]}".formatted(IPV4, IPV6);
            assertThat(rest.request("PUT", "/v1/vips/both", definition).status())
                    .isBetween(200, 202);
            cluster.awaitTrue("both VIPs answer", () -> answering(network).equals(VIPS));
            Thread.sleep(MANY_LEASES);
            assertThat(answering(network)).as(cluster::condition).isEqualTo(VIPS);
            assertThat(cluster.agent(node).output())
                    .as("the agent finds its tables as it wrote them")
                    .doesNotContain("NftFence", "FenceWatch");

            Programs.run(node.namespace().inside(List.of("nft", "flush", "ruleset")));
            cluster.awaitTrue(
                    "the tables are back", () -> cluster.agent(node).output().contains("recreated the table"));
            node.namespace().ip("link", "set", "lo", "arp", "off");
            Thread.sleep(MANY_LEASES);
            cluster.awaitTrue(
                    "both VIPs answer without ARP on lo",
                    () -> answering(network).equals(VIPS));

            // The addresses stay for ever, so only nftables can silence them.
            cluster.agent(node).pause();
            node.namespace().ip("address", "replace", IPV4 + "/24", "dev", Node.INTERFACE);
            node.namespace().ip("address", "replace", IPV6 + "/64", "dev", Node.INTERFACE, "nodad");
            cluster.awaitTrue("no VIP answers", () -> answering(network).isEmpty());
            assertThat(node.namespace().ip("address", "show", "permanent")).contains(VIPS);

            cluster.agent(node).resume();
            cluster.awaitTrue("both VIPs answer again", () -> answering(network).equals(VIPS));
            System.out.print(cluster.agent(node).output());
        }
    }

    private static List<String> answering(TestNetwork network) {
        return VIPS.stream().filter(vip -> answers(network, vip)).toList();
    }

    private static boolean answers(TestNetwork network, String vip) {
        try {
            return network.client().call(() -> InetAddress.ofLiteral(vip).isReachable(ECHO_PATIENCE_MILLIS));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
