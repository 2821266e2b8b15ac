package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Containers reach others with the VIP as their source, where their node has it. */
class EgressIT extends SharedClusterFixture {
    private static final int PATIENCE_MILLIS = 500;

    @Test
    void aContainerLeavesWithTheVipOnEveryHolder() throws Exception {
        awaitTrue(
                "the cluster can read egress",
                () -> cluster.cli(node(1), "vip", "patch", "default", "--egress-from", Container.NETWORK)
                        .succeeded());
        for (Node node : nodes()) {
            Node former = holder();
            if (!former.equals(node)) {
                move("default", node);
                assertThat(awaitMovedFrom(former)).isEqualTo(node);
                awaitTrue(
                        "no rule is left on " + former,
                        () -> !nft(former, "list", "ruleset").output().contains("snat to"));
            }
            try (Container container = Container.on(node, network)) {
                awaitTrue(
                        "a container on " + node + " leaves with the VIP",
                        () -> sourceOf(container).equals(VIP));
            }
        }

        Node last = holder();
        Path saved = cluster.directory().resolve("egress.nft");
        Files.writeString(
                saved, "flush ruleset\n" + nft(last, "list", "ruleset").output());
        assertThat(nft(last, "-c", "-f", saved.toString()))
                .as("nft reads what it lists")
                .matches(Programs.Outcome::succeeded);
        assertThat(define("{\"address\":\"" + CIDR + "\"}").status()).isEqualTo(202);
        awaitTrue(
                "no table is left",
                () -> nodes().stream()
                        .noneMatch(node -> nft(node, "list", "tables").output().contains("_egress")));
    }

    /** As the client sees it. Nothing without the VIP, since the client knows no way back to the container. */
    private String sourceOf(Container container) {
        try (ServerSocket client = network.client().call(() -> new ServerSocket(0))) {
            InetSocketAddress address = new InetSocketAddress(TestNetwork.CLIENT_ADDRESS, client.getLocalPort());
            return container.namespace().call(() -> {
                try (Socket socket = new Socket()) {
                    socket.connect(address, PATIENCE_MILLIS);
                    try (Socket accepted = client.accept()) {
                        return accepted.getInetAddress().getHostAddress();
                    }
                }
            });
        } catch (SocketTimeoutException e) {
            return "";
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
