package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.linux.netlink.NeighborTable;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.TcpSockets;
import dev.quorumvip.agent.linux.nftables.MachineNat;
import dev.quorumvip.agent.linux.nftables.TrackedConnections;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ConnectionTable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The connections of the calling thread's network namespace. Needs CAP_NET_ADMIN and CAP_NET_RAW, and keeps nothing open. */
public final class LinuxConnectionTable implements ConnectionTable {
    private static final Path TCP_COUNTERS = Path.of("/proc/thread-self/net/snmp");
    private static final Path TRACKED_CONNECTIONS = Path.of("/proc/sys/net/netfilter/nf_conntrack_count");

    /** The fields of the line {@code Tcp:} up to CurrEstab. Later ones count segments. */
    private static final int CONNECTION_FIELDS = 10;

    private final byte[] buffer = new byte[8_192];

    @Override
    public long activity() {
        String counters = read(TCP_COUNTERS);
        long hash = read(TRACKED_CONNECTIONS).hashCode();
        int fields = 0;
        for (int at = counters.lastIndexOf("Tcp:");
                at >= 0 && at < counters.length() && fields < CONNECTION_FIELDS;
                at++) {
            hash = 31 * hash + counters.charAt(at);
            fields += counters.charAt(at) == ' ' ? 1 : 0;
        }
        return hash;
    }

    /** Empty if the file is missing, as that of conntrack is without its module. */
    private String read(Path file) {
        if (!Files.exists(file)) {
            return "";
        }
        try (InputStream in = new FileInputStream(file.toFile())) {
            return new String(buffer, 0, in.readNBytes(buffer, 0, buffer.length), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public long cpuNanos() {
        long[] timespec = new long[2];
        Libc.clock_gettime(Libc.CLOCK_THREAD_CPUTIME_ID, timespec);
        return Duration.ofSeconds(timespec[0], timespec[1]).toNanos();
    }

    @Override
    public List<Entry> list(Set<InetAddress> ips, int limit) throws IOException {
        List<Entry> found = new ArrayList<>(TcpSockets.list(ips, limit));
        String tracked = read(TRACKED_CONNECTIONS).strip();
        if (found.size() < limit && !tracked.isEmpty() && !tracked.equals("0")) {
            found.addAll(TrackedConnections.translated(ips, limit - found.size()));
        }
        return found;
    }

    @Override
    public List<NeighborEntry> neighbors(Predicate<NeighborEntry> wanted, int limit) throws IOException {
        return NeighborTable.resolved(wanted, limit);
    }

    @Override
    public void forgetNeighbors(Set<InetAddress> ips) throws IOException {
        NeighborTable.forget(ips);
    }

    @Override
    public Set<InetAddress> localAddresses() throws IOException {
        return RtnlAddressTable.localAddresses();
    }

    @Override
    public Set<InetAddress> proxiedAddresses() throws IOException {
        try (MachineNat nat = MachineNat.open()) {
            return nat.kubeProxyAddresses(any -> true);
        }
    }

    @Override
    public void destroy(Collection<Socket> sockets) throws IOException {
        TcpSockets.destroy(sockets);
    }

    /**
     * A client's conntrack lets a SYN-ACK pass, but drops an ACK outside the window as invalid. The ACK is for firewalls that
     * drop the SYN-ACK, and for kernels that limit their answers to it (tcp_challenge_ack_limit).
     */
    @Override
    public void tickle(List<Connection> connections, int interfaceIndex, int attempt) throws IOException {
        InetAddress source = connections.getFirst().local();
        int flags = attempt % 2 == 0 ? TcpSegment.SYN | TcpSegment.ACK : TcpSegment.ACK;
        try (RawSocket socket = RawSocket.routed(source)) {
            if (socket.bind(source, interfaceIndex)) {
                connections.forEach(each -> socket.route(new TcpSegment(each, flags, 0, 0), interfaceIndex));
            }
        }
    }

    /** No plain ACK: conntrack would track it as a new connection, and change its port while the old one is tracked. */
    @Override
    public List<Connection> reset(List<Connection> connections, int attempt) throws IOException {
        return ResetRound.run(connections, TcpSegment.ACK | (attempt % 2 == 0 ? TcpSegment.SYN : TcpSegment.FIN));
    }
}
