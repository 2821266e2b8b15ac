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
        awaitTrue("the limits are there again", () -> !answers(22));
        assertThat(define("{\"address\":\"" + CIDR + "\"}").status()).isEqualTo(202);
        awaitTrue("all ports are open", () -> answers(22));
        awaitTrue(
                "no table is left", () -> !nft(next, "list", "tables").output().contains("_ports"));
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
