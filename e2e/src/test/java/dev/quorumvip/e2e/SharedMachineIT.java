package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Other programs and other clusters' agents on the machine: an agent restores what is its own, and touches nothing else. */
class SharedMachineIT extends ClusterFixture {
    private static final String TABLE = "quorumvip_8800";

    /** In a subnet that the machine has no address of, so that it brings a route. */
    private static final String ROUTED = "10.78.0.50";

    private static final String OTHER_AGENT = TestNetwork.SUBNET + "31";
    private static final String OTHER_VIP = "10.78.0.51";
    private static final String OTHER_HTTP = "127.0.0.1:9901";

    @Override
    int nodeCount() {
        return 1;
    }

    /** A long lease, because each test fails if the VIP is removed for a moment. */
    @Override
    void startAgents() {
        cluster.found(nodes(), "--lease-duration", "5s");
    }

    @Override
    void serve() throws Exception {
        super.serve();
        String definition = """
                {"address": "%s/24", "gateway": "10.78.0.1", "ports": ["443/TCP"], "egress": {"from": ["10.88.0.0/24"]}}
                """.formatted(ROUTED);
        awaitTrue(
                "the cluster accepts the definition",
                () -> rest(node(1))
                                .request("PUT", "/v1/vips/routed", definition)
                                .status()
                        == 202);
        awaitTrue("everything is installed", () -> {
            String all = installed();
            return all.contains("snat to") && all.contains("443") && all.contains("suppress_prefixlength");
        });
    }

    @Test
    void restoresEachPartThatAnotherProgramRemoves() {
        String whole = installed();
        long removals = removals();
        removeAndAwait(
                whole,
                "nft flush chain ip " + TABLE + " in",
                "nft flush chain ip " + TABLE + "_ports in",
                "nft flush chain ip " + TABLE + "_egress out",
                "ip rule delete priority 20000");
        removeAndAwait(
                whole,
                "nft delete element ip " + TABLE + " guarded { " + VIP + " }",
                "nft delete element ip " + TABLE + " granted { " + ROUTED + " }",
                "nft flush chain arp " + TABLE + " out",
                "nft delete chain arp " + TABLE + " out",
                "nft flush set ip " + TABLE + "_ports tcp_ports",
                "nft flush set ip " + TABLE + "_egress from_routed",
                "ip route delete 10.78.0.0/24");
        assertThat(removals()).as("the VIPs stayed").isEqualTo(removals);
        // The address comes first: an agent that has lost its fence takes its VIPs off for a moment.
        removeAndAwait(
                whole,
                "ip address delete " + ROUTED + "/32 dev " + Node.INTERFACE,
                "nft delete table ip6 " + TABLE,
                "nft delete table ip6 " + TABLE + "_ports");
        awaitServed(Instant.now());
    }

    private void removeAndAwait(String whole, String... commands) {
        List.of(commands).forEach(this::run);
        Cluster.await(PATIENCE, () -> installed().equals(whole));
        assertThat(installed()).as("after %s", List.of(commands)).isEqualTo(whole);
    }

    /** The other agent has the same cluster port on another address, and a VIP in the same subnet. */
    @Test
    void anotherClustersAgentStartsAndStopsWithoutTouchingAnything() throws Exception {
        Node node = node(1);
        node.namespace().ip("address", "add", OTHER_AGENT + "/24", "dev", Node.INTERFACE);
        String whole = installed();
        Path changes = cluster.directory().resolve("changes.log");
        Process monitor = node.namespace().start(List.of("ip", "monitor", "address", "route", "rule"), changes);
        int logged = cluster.agent(node).output().length();
        StartOptions options = cluster.optionsAlone(node)
                .at(OTHER_AGENT + ":" + StartOptions.CLUSTER_PORT)
                .storedIn(cluster.directory().resolve("other"))
                .servingOn(OTHER_HTTP);
        AgentProcess other =
                AgentProcess.start(node, options, "", cluster.directory().resolve("other.log"));
        try {
            awaitTrue("the other agent is ready", () -> other.output().contains("the lease is valid"));
            assertThat(cluster.cli(node, "vip", "set", "other", OTHER_VIP + "/24", "--http", OTHER_HTTP))
                    .matches(Programs.Outcome::succeeded);
            awaitTrue("it holds its VIP", () -> hasAddress(node, OTHER_VIP));
            assertThat(nft(node, "list", "set", "ip", TABLE, "guarded").output())
                    .contains(VIP)
                    .doesNotContain(OTHER_VIP);
            assertThat(cluster.cli(node, "vip", "delete", "other", "--http", OTHER_HTTP))
                    .matches(Programs.Outcome::succeeded);
            awaitTrue("its VIP is gone", () -> !hasAddress(node, OTHER_VIP));
            other.terminate();
            assertThat(other.awaitEnd(PATIENCE)).hasValue(0);
        } finally {
            other.kill();
            monitor.destroy();
        }
        assertThat(Files.readAllLines(changes).stream().filter(line -> line.startsWith("Deleted")))
                .isNotEmpty()
                .allMatch(line -> line.contains(OTHER_VIP));
        assertThat(cluster.agent(node).output().substring(logged)).doesNotContain("another program");
        assertThat(installed()).isEqualTo(whole);
    }

    private long removals() {
        return cluster.agent(node(1))
                .output()
                .lines()
                .filter(line -> line.contains("VIP removed"))
                .count();
    }

    /** The sorted lines of the first agent's tables, and of routes and rules, without what changes by itself. */
    private String installed() {
        StringBuilder all = new StringBuilder();
        for (String table : List.of("arp %s", "ip %s", "ip6 %s", "ip %s_ports", "ip6 %s_ports", "ip %s_egress")) {
            all.append(
                    nft(node(1), "-s", "list table " + table.formatted(TABLE)).output());
        }
        all.append(run("ip -4 route show table all")).append(run("ip -4 rule show"));
        return all.toString()
                .lines()
                .filter(line -> !line.contains("elements = { 0x") && !line.contains("timeout "))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private String run(String command) {
        return Programs.run(node(1).namespace().inside(List.of(command.split(" "))));
    }
}
