package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Translated;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the TCP connections whose destination this machine has translated. That does not turn connection tracking on. */
public final class TranslatedConnections {
    // linux/netfilter/nfnetlink.h and nfnetlink_conntrack.h
    private static final int NFNL_SUBSYS_CTNETLINK = 1;
    private static final int IPCTNL_MSG_CT_GET = 1;
    private static final int CTA_TUPLE_ORIG = 1;
    private static final int CTA_TUPLE_REPLY = 2;
    private static final int CTA_STATUS = 3;
    private static final int CTA_PROTOINFO = 4;
    private static final int CTA_STATUS_MASK = 26;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final int CTA_IP_V4_SRC = 1;
    private static final int CTA_IP_V6_SRC = 3;
    private static final int CTA_PROTO_SRC_PORT = 2;
    private static final int CTA_PROTO_DST_PORT = 3;
    private static final int CTA_PROTOINFO_TCP = 1;
    private static final int CTA_PROTOINFO_TCP_STATE = 1;
    private static final int ALL_FAMILIES = 0;

    // linux/netfilter/nf_conntrack_tcp.h. FIN_WAIT lies between them.
    private static final int TCP_CONNTRACK_ESTABLISHED = 3;
    private static final int TCP_CONNTRACK_CLOSE_WAIT = 5;

    private final Set<InetAddress> ips;
    private final int limit;
    private final List<Translated> found = new ArrayList<>();
    private final Map<InetAddress, InetAddress> shared = new HashMap<>();

    private TranslatedConnections(Set<InetAddress> ips, int limit) {
        this.ips = ips;
        this.limit = limit;
    }

    /** Up to {@code limit} open connections to these addresses, in the network namespace of the calling thread. */
    public static List<Translated> list(Set<InetAddress> ips, int limit) throws NetlinkException {
        TranslatedConnections listing = new TranslatedConnections(ips, limit);
        // Kernels before 5.15 ignore the status, and list all entries.
        NetlinkWriter request = NetfilterRequests.dump(NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_GET, ALL_FAMILIES)
                .attributeBe32(CTA_STATUS, Nft.IPS_DST_NAT)
                .attributeBe32(CTA_STATUS_MASK, Nft.IPS_DST_NAT);
        try (NetfilterRequests kernel = new NetfilterRequests()) {
            var unused = kernel.ask(request, listing::parse, entry -> {
                entry.ifPresent(listing.found::add);
                return false;
            });
        }
        return listing.found;
    }

    private Optional<Translated> parse(int family, Attributes entry) throws PacketFormatException {
        if (found.size() >= limit || (entry.number(CTA_STATUS) & Nft.IPS_DST_NAT) == 0) {
            return Optional.empty();
        }
        byte[] state = entry.nested(CTA_PROTOINFO).nested(CTA_PROTOINFO_TCP).bytes(CTA_PROTOINFO_TCP_STATE);
        if (state.length != 1 || state[0] < TCP_CONNTRACK_ESTABLISHED || state[0] > TCP_CONNTRACK_CLOSE_WAIT) {
            return Optional.empty();
        }
        Connection outside = atDestination(family, entry.nested(CTA_TUPLE_ORIG));
        if (!ips.contains(outside.local())) {
            return Optional.empty();
        }
        Connection backend = atDestination(family, entry.nested(CTA_TUPLE_REPLY));
        return Optional.of(new Translated(share(outside), share(backend)));
    }

    /** The connection as the tuple's destination sees it. */
    private static Connection atDestination(int family, Attributes tuple) throws PacketFormatException {
        Attributes addresses = tuple.nested(CTA_TUPLE_IP);
        Attributes ports = tuple.nested(CTA_TUPLE_PROTO);
        int source = family == Libc.AF_INET ? CTA_IP_V4_SRC : CTA_IP_V6_SRC;
        return new Connection(
                ip(addresses.bytes(source + 1)),
                port(ports.bytes(CTA_PROTO_DST_PORT)),
                ip(addresses.bytes(source)),
                port(ports.bytes(CTA_PROTO_SRC_PORT)));
    }

    /** Equal addresses become one object, which saves most of the memory. */
    private Connection share(Connection connection) {
        return new Connection(
                shared.computeIfAbsent(connection.local(), first -> first),
                connection.localPort(),
                shared.computeIfAbsent(connection.remote(), first -> first),
                connection.remotePort());
    }

    private static InetAddress ip(byte[] octets) throws PacketFormatException {
        return new PacketReader(octets, ByteOrder.BIG_ENDIAN).ip(octets.length, "address");
    }

    private static int port(byte[] octets) throws PacketFormatException {
        return new PacketReader(octets, ByteOrder.BIG_ENDIAN).u16("port");
    }
}
