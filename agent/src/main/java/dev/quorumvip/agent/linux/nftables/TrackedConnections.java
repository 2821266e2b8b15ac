package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.linux.netlink.TcpSockets.SharedAddresses;
import dev.quorumvip.agent.model.cluster.Port.Transport;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Translated;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The conntrack entries of the calling thread's network namespace. Reading them does not turn connection tracking on. */
public final class TrackedConnections {
    // linux/netfilter/nfnetlink.h and nfnetlink_conntrack.h
    private static final int NFNL_SUBSYS_CTNETLINK = 1;
    private static final int IPCTNL_MSG_CT_GET = 1;
    private static final int IPCTNL_MSG_CT_DELETE = 2;
    private static final int CTA_TUPLE_ORIG = 1;
    private static final int CTA_TUPLE_REPLY = 2;
    private static final int CTA_STATUS = 3;
    private static final int CTA_PROTOINFO = 4;
    private static final int CTA_ID = 12;
    private static final int CTA_ZONE = 18;
    private static final int CTA_STATUS_MASK = 26;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final int CTA_IP_V4_SRC = 1;
    private static final int CTA_IP_V4_DST = 2;
    private static final int CTA_IP_V6_SRC = 3;
    private static final int CTA_IP_V6_DST = 4;
    private static final int CTA_PROTO_NUM = 1;
    private static final int CTA_PROTO_SRC_PORT = 2;
    private static final int CTA_PROTO_DST_PORT = 3;
    private static final int CTA_PROTOINFO_TCP = 1;
    private static final int CTA_PROTOINFO_TCP_STATE = 1;
    private static final int ALL_FAMILIES = 0;

    // linux/netfilter/nf_conntrack_tcp.h. FIN_WAIT lies between them.
    private static final int TCP_CONNTRACK_ESTABLISHED = 3;
    private static final int TCP_CONNTRACK_CLOSE_WAIT = 5;

    private record Entry(Optional<InetAddress> destination, boolean translated, boolean udp) {
        static Entry parse(PacketFamily family, Attributes listed) throws PacketFormatException {
            Attributes original = listed.nested(CTA_TUPLE_ORIG);
            byte[] protocol = original.nested(CTA_TUPLE_PROTO).bytes(CTA_PROTO_NUM);
            return new Entry(
                    family.addressAtStartOf(original.nested(CTA_TUPLE_IP)
                            .bytes(family == PacketFamily.IPV4 ? CTA_IP_V4_DST : CTA_IP_V6_DST)),
                    (listed.number(CTA_STATUS) & Nft.IPS_DST_NAT) != 0,
                    protocol.length == 1 && protocol[0] == Transport.UDP.protocol());
        }

        boolean isTo(Set<InetAddress> ips) {
            return destination.filter(ips::contains).isPresent();
        }
    }

    private TrackedConnections() {}

    /** Up to {@code limit} open TCP connections to these addresses whose destination this machine has translated. */
    public static List<Translated> translated(Set<InetAddress> ips, int limit) throws NetlinkException {
        // Kernels before 5.15 ignore the status, and list all entries.
        NetlinkWriter request = NetfilterRequests.dump(NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_GET, ALL_FAMILIES)
                .attributeBe32(CTA_STATUS, Nft.IPS_DST_NAT)
                .attributeBe32(CTA_STATUS_MASK, Nft.IPS_DST_NAT);
        List<Translated> found = new ArrayList<>();
        SharedAddresses shared = new SharedAddresses();
        NetfilterRequests.Reader collect = (family, entry) -> {
            if (found.size() < limit && isOpenAndTranslated(entry)) {
                Connection outside = atDestination(family, entry.nested(CTA_TUPLE_ORIG));
                if (ips.contains(outside.local())) {
                    Connection backend = atDestination(family, entry.nested(CTA_TUPLE_REPLY));
                    found.add(new Translated(shared.of(outside), shared.of(backend)));
                }
            }
        };
        try (NetfilterRequests kernel = new NetfilterRequests()) {
            kernel.forEach(request, collect);
        }
        return found;
    }

    /**
     * A TCP connection as its client made it, before this machine translated its addresses. Empty if it is not tracked.
     *
     * @param accepted as the server sees it
     */
    public static Optional<Connection> original(Connection accepted) throws NetlinkException {
        boolean v4 = accepted.local() instanceof Inet4Address;
        int source = v4 ? CTA_IP_V4_SRC : CTA_IP_V6_SRC;
        NetlinkWriter request = NetfilterRequests.single(
                        NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_GET, v4 ? Libc.AF_INET : PacketFamily.IPV6.number())
                .nested(
                        CTA_TUPLE_REPLY,
                        tuple -> tuple.nested(
                                        CTA_TUPLE_IP,
                                        ips -> ips.attribute(
                                                        source, accepted.local().getAddress())
                                                .attribute(
                                                        source + 1,
                                                        accepted.remote().getAddress()))
                                .nested(
                                        CTA_TUPLE_PROTO,
                                        ports -> ports.attributeU8(CTA_PROTO_NUM, Libc.IPPROTO_TCP)
                                                .attribute(CTA_PROTO_SRC_PORT, octets(accepted.localPort()))
                                                .attribute(CTA_PROTO_DST_PORT, octets(accepted.remotePort()))));
        try (NetfilterRequests kernel = new NetfilterRequests()) {
            return kernel.ask(request, (family, entry) -> atDestination(family, entry.nested(CTA_TUPLE_ORIG))).stream()
                    .findFirst();
        }
    }

    private static byte[] octets(int port) {
        return ByteBuffer.allocate(Short.BYTES).putShort((short) port).array();
    }

    private static boolean isOpenAndTranslated(Attributes entry) throws PacketFormatException {
        if ((entry.number(CTA_STATUS) & Nft.IPS_DST_NAT) == 0) {
            return false;
        }
        byte[] state = entry.nested(CTA_PROTOINFO).nested(CTA_PROTOINFO_TCP).bytes(CTA_PROTOINFO_TCP_STATE);
        return state.length == 1 && state[0] >= TCP_CONNTRACK_ESTABLISHED && state[0] <= TCP_CONNTRACK_CLOSE_WAIT;
    }

    /**
     * Deletes entries that a move of a VIP has outdated. The kernel decides at a connection's first packet whether to
     * translate it, and keeps to that.
     *
     * @param left VIPs that are no longer here. Their translated connections are deleted, so that clients on this machine
     *     reach the new holder, and offloaded flows end
     * @param arrived VIPs that are here now. Their untranslated UDP flows are deleted, which would never reach the
     *     container. A TCP client connects again by itself
     */
    static void delete(NetfilterRequests kernel, PacketFamily family, Set<InetAddress> left, Set<InetAddress> arrived)
            throws NetlinkException {
        if (left.stream().noneMatch(family::has) && arrived.stream().noneMatch(family::has)) {
            return;
        }
        // Deletes while it lists, on a second socket, because a busy VIP has more entries than fit into the heap.
        try (NetfilterRequests deletions = new NetfilterRequests()) {
            kernel.forEach(
                    NetfilterRequests.dump(NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_GET, family.number()),
                    (same, listed) -> {
                        Entry entry = Entry.parse(family, listed);
                        if (entry.translated() ? entry.isTo(left) : entry.udp() && entry.isTo(arrived)) {
                            try {
                                deletions.forEach(deletion(family, listed), (any, answer) -> {});
                            } catch (NetlinkException e) {
                                throw new UncheckedIOException(e);
                            }
                        }
                    });
        } catch (UncheckedIOException e) {
            throw (NetlinkException) Objects.requireNonNull(e.getCause());
        }
    }

    private static NetlinkWriter deletion(PacketFamily family, Attributes listed) {
        NetlinkWriter request = NetfilterRequests.single(NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_DELETE, family.number())
                .attribute(CTA_TUPLE_ORIG | Nft.NLA_F_NESTED, listed.bytes(CTA_TUPLE_ORIG))
                .attribute(CTA_ID, listed.bytes(CTA_ID));
        return listed.bytes(CTA_ZONE).length > 0 ? request.attribute(CTA_ZONE, listed.bytes(CTA_ZONE)) : request;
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

    private static InetAddress ip(byte[] octets) throws PacketFormatException {
        return new PacketReader(octets, ByteOrder.BIG_ENDIAN).ip(octets.length, "address");
    }

    private static int port(byte[] octets) throws PacketFormatException {
        return new PacketReader(octets, ByteOrder.BIG_ENDIAN).u16("port");
    }
}
