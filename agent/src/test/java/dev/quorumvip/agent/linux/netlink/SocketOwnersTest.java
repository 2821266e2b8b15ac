package dev.quorumvip.agent.linux.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class SocketOwnersTest {
    @Test
    void onlyAnOpenConnectionHasAnOwner() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
            InetSocketAddress server = new InetSocketAddress(loopback, listener.getLocalPort());
            InetSocketAddress client;
            try (Socket socket = new Socket(loopback, server.getPort())) {
                client = new InetSocketAddress(loopback, socket.getLocalPort());
                assertThat(SocketOwners.of(client, server)).hasValue(Libc.geteuid());
            }

            assertThat(SocketOwners.of(client, server))
                    .as("closed, and so reported with uid 0")
                    .isEmpty();
            assertThat(SocketOwners.of(server, new InetSocketAddress(loopback, 1)))
                    .as("a listener on the client's port")
                    .isEmpty();
            assertThat(SocketOwners.of(new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 1), server))
                    .as("another machine")
                    .isEmpty();
        }
    }
}
