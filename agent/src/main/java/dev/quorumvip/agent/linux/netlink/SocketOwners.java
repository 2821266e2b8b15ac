package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.OptionalLong;

/** Asks the kernel which user owns a TCP connection of this machine, with sock_diag(7). Needs no privilege. */
public final class SocketOwners {
    private static final long INET_DIAG_NOCOOKIE = -1;

    private SocketOwners() {}

    /** The uid of the open socket that connects {@code client} to {@code server}; empty if this machine has none. */
    public static OptionalLong of(InetSocketAddress client, InetSocketAddress server) throws IOException {
        Connection connection =
                new Connection(client.getAddress(), client.getPort(), server.getAddress(), server.getPort());
        try (NetlinkChannel channel = DiagSocket.channel()) {
            // The kernel falls back to a listener on the client's port. A closed socket has no inode, and may report
            // uid 0.
            return DiagSocket.lookUp(
                            channel,
                            "find out which user opened the connection",
                            new Socket(connection, 0, INET_DIAG_NOCOOKIE))
                    .stream()
                    .filter(socket -> socket.state() != DiagSocket.TCP_LISTEN && socket.inode() != 0)
                    .mapToLong(DiagSocket::uid)
                    .findFirst();
        }
    }
}
