package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.SocketOwners;
import dev.quorumvip.agent.linux.nftables.TrackedConnections;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the user who opened a TCP connection to this process, also if the machine's NAT rules have changed its addresses. */
public final class LocalClients {
    private static final String NOT_LOCAL = "the connection comes from another machine or container";

    private LocalClients() {}

    /** @throws IOException with the reason why the user is unknown */
    public static long uid(InetSocketAddress client, InetSocketAddress server) throws IOException {
        OptionalLong direct = SocketOwners.of(client, server);
        if (direct.isPresent()) {
            return direct.getAsLong();
        }
        if (SocketOwners.of(server, client).isEmpty()) {
            throw new IOException("the kernel does not report who owns a socket: load the module tcp_diag");
        }
        Optional<Connection> original;
        try {
            original = TrackedConnections.original(
                    new Connection(server.getAddress(), server.getPort(), client.getAddress(), client.getPort()));
        } catch (NetlinkException e) {
            throw new IOException(
                    NOT_LOCAL + ", or a NAT rule has changed its address, which the agent cannot trace: "
                            + e.getMessage(),
                    e);
        }
        Connection made = original.orElseThrow(() -> new IOException(NOT_LOCAL));
        return SocketOwners.of(
                        new InetSocketAddress(made.remote(), made.remotePort()),
                        new InetSocketAddress(made.local(), made.localPort()))
                .orElseThrow(() -> new IOException(NOT_LOCAL));
    }
}
