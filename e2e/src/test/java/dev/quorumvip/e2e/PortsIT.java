package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Clients reach the ports of a VIP's definition, and nothing else that listens on the machine. */
class PortsIT extends SharedClusterFixture {
    private static final int PATIENCE_MILLIS = 500;

    @Test
    void clientsReachOnlyTheNamedPortsOnEveryHolder() throws Exception {
        Node first = holder();
        awaitTrue(
                "the cluster can read ports",
                () -> cluster.cli(first, "vip", "patch", "default", "--port", "443/TCP")
                        .succeeded());
        awaitTrue("another port is closed", () -> !answers(22));
        assertThat(answers(443)).isTrue();

        Node next = allBut(first).getFirst();
        move("default", next);
        awaitMovedFrom(first);
        awaitTrue("the client has heard where it is", () -> answers(443));
        assertThat(answers(22)).isFalse();

        Path saved = cluster.directory().resolve("ports.nft");
        Files.writeString(
                saved, "flush ruleset\n" + nft(next, "list", "ruleset").output());
        assertThat(nft(next, "-c", "-f", saved.toString()))
                .as("nft reads what it lists")
                .matches(Programs.Outcome::succeeded);

        nft(next, "flush", "ruleset");
        assertThat(answers(22)).as("after a flush").isFalse();
        assertThat(define("{\"address\":\"" + CIDR + "\"}").status()).isEqualTo(202);
        awaitTrue("all ports are open", () -> answers(22));
        awaitTrue(
                "no table is left", () -> !nft(next, "list", "tables").output().contains("_ports"));
    }

    /** Another process owns a table with the filter's name on every node, so the agents cannot write the filter. */
    @Test
    void anAddressIsServedOnlyWhereItsFilterIsInTheKernel() throws Exception {
        String owner = "add table ip quorumvip_8800_ports { flags owner; }\n";
        Map<Node, Process> obstacles = new HashMap<>();
        try {
            for (Node node : nodes()) {
                Process nft = new ProcessBuilder(node.namespace().inside(List.of("nft", "--interactive")))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                obstacles.put(node, nft);
                nft.outputWriter().append(owner).flush();
                awaitTrue(
                        "the table is there",
                        () -> nft(node, "list", "tables").output().contains("_ports"));
            }
            assertThat(define("{\"address\":\"" + CIDR + "\",\"ports\":[\"443/TCP\"]}")
                            .status())
                    .isEqualTo(202);
            awaitTrue("no node has the address", () -> nodes().stream().noneMatch(this::hasAddress));
            awaitAsserted(
                    () -> assertThat(rest(node(1)).status().path("findings").toString())
                            .contains("PORTS_NOT_LIMITED"));

            Objects.requireNonNull(obstacles.get(node(2))).destroy();

            awaitTrue("the node with a filter serves", () -> {
                assertThat(answers(22)).isFalse();
                return answers(443);
            });
            assertThat(nodes()).filteredOn(this::hasAddress).containsExactly(node(2));
        } finally {
            obstacles.values().forEach(Process::destroy);
        }
        awaitAsserted(() ->
                assertThat(rest(node(1)).status().path("findings").toString()).doesNotContain("PORTS_NOT_LIMITED"));
        assertThat(define("{\"address\":\"" + CIDR + "\"}").status()).isEqualTo(202);
        for (Node node : nodes()) {
            awaitTrue(
                    "no table is left",
                    () -> !nft(node, "list", "tables").output().contains("_ports"));
        }
    }

    /** Nobody listens there, so the kernel refuses the connection if it gets the request. */
    private boolean answers(int port) {
        try {
            return network.client().call(() -> {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress(VIP, port), PATIENCE_MILLIS);
                    return true;
                } catch (ConnectException refused) {
                    return true;
                } catch (SocketTimeoutException e) {
                    return false;
                }
            });
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
