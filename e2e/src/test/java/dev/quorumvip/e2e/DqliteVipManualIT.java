package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** dqlite-vip's manual, step by step, with the program's name changed and nothing else. */
@Tag("thorough")
class DqliteVipManualIT {
    private static final String VIP = "10.77.0.50";

    @Test
    void worksAsItsManualSays() throws Exception {
        Path directory = Path.of("target", "e2e", "DqliteVipManualIT").toAbsolutePath();
        Cluster.deleteTree(directory);
        Files.createDirectories(directory);
        Map<Node, AgentProcess> agents = new LinkedHashMap<>();
        try (TestNetwork network = TestNetwork.create(3)) {
            try {
                Node first = network.nodes().getFirst();
                for (Node node : network.nodes()) {
                    agents.put(node, start(node, first, directory));
                    await(node + " answers", () -> status(node, ".id").matches("[0-9]+"));
                }
                await(
                        "there are three voters",
                        () -> status(first, "[.cluster_members[].role]").equals("[\"voter\",\"voter\",\"voter\"]"));
                await(
                        "a member's address is shown",
                        () -> status(first, ".cluster_members[0].address").contains(":8800"));

                String set = "curl -sS -XPUT -d '{\"vip\":\"" + VIP + "/24\"}' http://localhost:9900/vip";
                await("a leader takes the VIP", () -> shell(first, set).equals("{\"message\":\"OK\"}"));
                await(
                        "it is shown",
                        () -> shell(first, "curl -sS http://localhost:9900/vip | jq -r .vip")
                                .equals(VIP + "/24"));
                Node leader = awaitLeader(network.nodes());
                List<Node> left = network.nodes().stream()
                        .filter(node -> !node.equals(leader))
                        .toList();
                stops(agents, leader, "QUIT");

                Node next = awaitLeader(left);
                Node last = left.get(next.equals(left.getFirst()) ? 1 : 0);
                AgentProcess paused = requireNonNull(agents.get(next));
                paused.pause();
                await(
                        "nobody leads without a quorum",
                        () -> status(last, "[.leader_id, .is_leader]").equals("[0,false]"));
                paused.resume();

                // One machine of three is no majority, even after clean stops. Any second one restores it.
                awaitLeader(left);
                stops(agents, next, "PWR");
                await(
                        "the last machine does not lead alone",
                        () -> status(last, "[.leader_id, .is_leader]").equals("[0,false]"));
                agents.put(leader, start(leader, first, directory));
                assertThat(awaitLeader(List.of(leader, last))).isIn(leader, last);
            } finally {
                agents.values().forEach(AgentProcess::kill);
            }
        }
    }

    /** By the command for the first machine, for others, and as it stands in the file for containers. */
    private static AgentProcess start(Node node, Node first, Path directory) {
        List<String> command = new ArrayList<>(List.of(
                // Each machine has a name of its own.
                "unshare",
                "--uts",
                "sh",
                "-c",
                "hostname " + node.name() + " && exec \"$@\"",
                "sh",
                Launcher.path().toString(),
                "start"));
        String data = directory.resolve(node.name()).toString();
        String cluster = node.address() + ":8800";
        String known = first.address() + ":8800";
        command.addAll(
                switch (node.name()) {
                    case "n1" ->
                        List.of(
                                "--data-dir",
                                data,
                                "--bind-cluster",
                                cluster,
                                "--bind-http",
                                "127.0.0.1:9900",
                                "--iface",
                                Node.INTERFACE);
                    case "n2" ->
                        List.of(
                                "-d",
                                data,
                                "--bind-cluster",
                                cluster,
                                "--bind-http",
                                ":9900",
                                "-i",
                                Node.INTERFACE,
                                "-j",
                                known);
                    default ->
                        List.of(
                                "--data-dir=" + data,
                                "--bind-cluster=" + cluster,
                                "--bind-http=0.0.0.0:9900",
                                "--iface=" + Node.INTERFACE,
                                "--join=" + known);
                });
        return AgentProcess.startCommand(node, command, directory.resolve(node.name() + ".log"));
    }

    /** Who has the address, by his own word and by that of the others. */
    private static Node awaitLeader(List<Node> nodes) {
        AtomicReference<List<Node>> found = new AtomicReference<>(List.of());
        await("one leads and has the VIP, and all say so", () -> {
            List<Node> leaders = nodes.stream()
                    .filter(node -> status(node, ".is_leader").equals("true"))
                    .toList();
            found.set(leaders);
            return leaders.size() == 1
                    && shell(leaders.getFirst(), "ip -o address show to " + VIP).contains(VIP)
                    && nodes.stream()
                                    .map(node -> status(node, ".leader_id"))
                                    .distinct()
                                    .count()
                            == 1;
        });
        return requireNonNull(found.get()).getFirst();
    }

    private static void stops(Map<Node, AgentProcess> agents, Node node, String signal) {
        AgentProcess agent = requireNonNull(agents.get(node));
        Programs.run("kill", "-" + signal, String.valueOf(agent.pid()));
        assertThat(agent.awaitEnd(PATIENCE)).as("by SIG" + signal).isEqualTo(OptionalInt.of(0));
        assertThat(shell(node, "ip -o address show to " + VIP)).doesNotContain(VIP);
    }

    private static String status(Node node, String filter) {
        return shell(node, "curl -sS http://localhost:9900/status | jq -c '" + filter + "'");
    }

    private static String shell(Node node, String command) {
        return node.namespace()
                .attempt(List.of("sh", "-c", command), PATIENCE)
                .output()
                .strip();
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Cluster.await(PATIENCE, condition)).as(what).isTrue();
    }
}
