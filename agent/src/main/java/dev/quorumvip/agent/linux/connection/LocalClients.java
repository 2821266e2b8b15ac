package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.SocketOwners;
import dev.quorumvip.agent.linux.nftables.TrackedConnections;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the user who opened a TCP connection to this process, also if the machine's NAT rules have changed its addresses.
 *
 * @param owners needs the kernel module tcp_diag
 * @param translations needs CAP_NET_ADMIN and the module nf_conntrack_netlink, and is asked only if the client is not found
 * @param unmapped the uid that the kernel reports for every user outside this process's user namespace; empty if there are none
 */
public record LocalClients(Owners owners, Translations translations, OptionalLong unmapped) {
    private static final String NOT_LOCAL = "the connection comes from another machine or container";

    /** The only line of {@code uid_map} in the initial user namespace: user_namespaces(7). */
    private static final String ALL_USERS = "\\s*0\\s+0\\s+4294967295\\s*";

    /** The default of {@code kernel.overflowuid}. */
    private static final long OVERFLOW_UID = 65_534;

    /** See {@link SocketOwners#of}. */
    @FunctionalInterface
    public interface Owners {
        OptionalLong of(InetSocketAddress from, InetSocketAddress to) throws IOException;
    }

    /** See {@link TrackedConnections#original}. */
    @FunctionalInterface
    public interface Translations {
        Optional<Connection> original(Connection accepted) throws IOException;
    }

    public static LocalClients ofThisMachine() {
        return new LocalClients(SocketOwners::of, TrackedConnections::original, unmappedUid(Path.of("/proc")));
    }

    static OptionalLong unmappedUid(Path proc) {
        Path map = proc.resolve("self/uid_map");
        try {
            // A kernel without user namespaces has no such file.
            if (!Files.exists(map) || String.join("\n", Files.readAllLines(map)).matches(ALL_USERS)) {
                return OptionalLong.empty();
            }
            return OptionalLong.of(Long.parseLong(Files.readAllLines(proc.resolve("sys/kernel/overflowuid"))
                    .getFirst()
                    .strip()));
        } catch (IOException e) {
            return OptionalLong.of(OVERFLOW_UID);
        }
    }

    /** @throws IOException with the reason why the user is unknown */
    public long uid(InetSocketAddress client, InetSocketAddress server) throws IOException {
        OptionalLong direct = owners.of(client, server);
        long uid = direct.isPresent() ? direct.getAsLong() : behindNat(client, server);
        if (unmapped.equals(OptionalLong.of(uid))) {
            throw new IOException("the client's user does not exist in the agent's user namespace");
        }
        return uid;
    }

    private long behindNat(InetSocketAddress client, InetSocketAddress server) throws IOException {
        if (owners.of(server, client).isEmpty()) {
            throw new IOException("the kernel does not report who owns a socket: load the module tcp_diag");
        }
        Optional<Connection> original;
        try {
            original = translations.original(
                    new Connection(server.getAddress(), server.getPort(), client.getAddress(), client.getPort()));
        } catch (NetlinkException e) {
            throw new IOException(
                    NOT_LOCAL + ", or a NAT rule has changed its address. To trace that, the agent needs CAP_NET_ADMIN "
                            + "and the module nf_conntrack_netlink (" + e.getMessage() + ")",
                    e);
        }
        Connection made = original.orElseThrow(() -> new IOException(NOT_LOCAL));
        return owners.of(
                        new InetSocketAddress(made.remote(), made.remotePort()),
                        new InetSocketAddress(made.local(), made.localPort()))
                .orElseThrow(() -> new IOException(NOT_LOCAL));
    }
}
