package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkWriter;
import dev.quorumvip.agent.model.cluster.Port.Transport;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes conntrack entries that a move of a VIP has outdated. The kernel decides at a connection's first packet whether
 * to translate it, and keeps to that.
 */
final class TrackedConnections implements AutoCloseable {
    // linux/netfilter/nfnetlink.h and nfnetlink_conntrack.h
    private static final int NFNL_SUBSYS_CTNETLINK = 1;
    private static final int IPCTNL_MSG_CT_GET = 1;
    private static final int IPCTNL_MSG_CT_DELETE = 2;
    private static final int CTA_TUPLE_ORIG = 1;
    private static final int CTA_STATUS = 3;
    private static final int CTA_ID = 12;
    private static final int CTA_ZONE = 18;
    private static final int CTA_TUPLE_IP = 1;
    private static final int CTA_TUPLE_PROTO = 2;
    private static final int CTA_IP_V4_DST = 2;
    private static final int CTA_IP_V6_DST = 4;
    private static final int CTA_PROTO_NUM = 1;

    private final NetfilterRequests kernel;

    private record Entry(Optional<InetAddress> destination, boolean translated, boolean udp, Attributes listed) {
        static Entry parse(PacketFamily family, Attributes listed) throws PacketFormatException {
            Attributes original = listed.nested(CTA_TUPLE_ORIG);
            byte[] protocol = original.nested(CTA_TUPLE_PROTO).bytes(CTA_PROTO_NUM);
            return new Entry(
                    family.addressAtStartOf(original.nested(CTA_TUPLE_IP)
                            .bytes(family == PacketFamily.IPV4 ? CTA_IP_V4_DST : CTA_IP_V6_DST)),
                    (listed.number(CTA_STATUS) & Nft.IPS_DST_NAT) != 0,
                    protocol.length == 1 && protocol[0] == Transport.UDP.protocol(),
                    listed);
        }

        boolean isTo(Set<InetAddress> ips) {
            return destination.filter(ips::contains).isPresent();
        }
    }

    /** In the network namespace of the calling thread. */
    TrackedConnections() throws NetlinkException {
        kernel = new NetfilterRequests();
    }

    /**
     * @param left VIPs that are no longer here. Their translated connections are deleted, so that clients on this machine
     *     reach the new holder, and offloaded flows end
     * @param arrived VIPs that are here now. Their untranslated UDP flows are deleted, which would never reach the
     *     container. A TCP client connects again by itself
     */
    void delete(PacketFamily family, Set<InetAddress> left, Set<InetAddress> arrived) throws NetlinkException {
        if (left.stream().noneMatch(family::has) && arrived.stream().noneMatch(family::has)) {
            return;
        }
        for (Entry entry : kernel.ask(
                NetfilterRequests.dump(NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_GET, family.number()),
                (same, listed) -> Entry.parse(family, listed),
                each -> each.translated() ? each.isTo(left) : each.udp() && each.isTo(arrived))) {
            Attributes listed = entry.listed();
            NetlinkWriter request = NetfilterRequests.single(
                            NFNL_SUBSYS_CTNETLINK, IPCTNL_MSG_CT_DELETE, family.number())
                    .attribute(CTA_TUPLE_ORIG | Nft.NLA_F_NESTED, listed.bytes(CTA_TUPLE_ORIG))
                    .attribute(CTA_ID, listed.bytes(CTA_ID));
            if (listed.bytes(CTA_ZONE).length > 0) {
                request.attribute(CTA_ZONE, listed.bytes(CTA_ZONE));
            }
            var unused = kernel.ask(request, (same, answer) -> answer);
        }
    }

    @Override
    public void close() {
        kernel.close();
    }
}
