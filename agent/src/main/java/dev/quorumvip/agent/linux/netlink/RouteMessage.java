package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.api.Cidr;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * The content of messages about routes and rules: {@code struct rtmsg} or {@code struct fib_rule_hdr}, which have the same
 * layout, and their attributes.
 *
 * @param prefixLength rtm_dst_len
 * @param protocol rtm_protocol. A rule has its protocol in an attribute
 * @param attributes each can be read only once
 */
record RouteMessage(int prefixLength, int protocol, Map<Integer, PacketReader> attributes) {
    static RouteMessage parse(PacketReader in) throws PacketFormatException {
        in.u8("rtm_family");
        int prefixLength = in.u8("rtm_dst_len");
        in.bytes(3, "rtm_src_len to rtm_table");
        int protocol = in.u8("rtm_protocol");
        in.bytes(6, "rtm_scope to rtm_flags");
        return new RouteMessage(prefixLength, protocol, NetlinkMessage.attributes(in));
    }

    /** An attribute of 32 bits; 0 if it is missing. */
    long number(int type) throws PacketFormatException {
        PacketReader value = attributes.get(type);
        return value == null ? 0 : value.u32("attribute " + type);
    }

    Optional<InetAddress> address(int type) throws PacketFormatException {
        PacketReader value = attributes.get(type);
        return value == null ? Optional.empty() : Optional.of(value.ip(value.remaining(), "attribute " + type));
    }

    boolean isOurs() {
        return protocol == AddressMessage.OUR_PROTOCOL;
    }

    /** Appends a route of the agent in the main table, without a gateway. */
    static NetlinkWriter writeDirect(NetlinkWriter out, InetAddress to, int prefixLength, int link, long metric) {
        return writeOurs(
                        out,
                        to,
                        prefixLength,
                        Rtnetlink.RT_SCOPE_LINK,
                        Rtnetlink.RTN_UNICAST,
                        0,
                        Rtnetlink.RT_TABLE_MAIN)
                .attributeU32(Rtnetlink.RTA_OIF, link)
                .attributeU32(Rtnetlink.RTA_PRIORITY, metric);
    }

    /** Appends a route of the agent. The gateway is on the interface's segment, whatever other routes say. */
    static NetlinkWriter writeByGateway(
            NetlinkWriter out, InetAddress to, int prefixLength, InetAddress gateway, int link, long table) {
        return writeOurs(
                        out,
                        to,
                        prefixLength,
                        Rtnetlink.RT_SCOPE_UNIVERSE,
                        Rtnetlink.RTN_UNICAST,
                        Rtnetlink.RTNH_F_ONLINK,
                        table)
                .attributeU32(Rtnetlink.RTA_OIF, link)
                .attribute(Rtnetlink.RTA_GATEWAY, gateway.getAddress());
    }

    /** Appends a route of the agent in the main table that drops the packets to one address in silence. */
    static NetlinkWriter writeBlackHole(NetlinkWriter out, InetAddress to, long metric) {
        int bits = Cidr.bits(to);
        return writeOurs(
                        out, to, bits, Rtnetlink.RT_SCOPE_UNIVERSE, Rtnetlink.RTN_BLACKHOLE, 0, Rtnetlink.RT_TABLE_MAIN)
                .attributeU32(Rtnetlink.RTA_PRIORITY, metric);
    }

    /**
     * Appends a route of the agent.
     *
     * @param prefixLength how many bits of {@code to} count; 0 for a default route
     * @param scope an {@code RT_SCOPE_} number
     * @param type an {@code RTN_} number
     * @param flags {@code RTNH_F_} bits
     */
    private static NetlinkWriter writeOurs(
            NetlinkWriter out, InetAddress to, int prefixLength, int scope, int type, int flags, long table) {
        start(out, Rtnetlink.family(to), prefixLength, 0)
                .u8(AddressMessage.OUR_PROTOCOL)
                .u8(scope)
                .u8(type)
                .u32(flags)
                .attributeU32(Rtnetlink.RTA_TABLE, table);
        return prefixLength == 0 ? out : out.attribute(Rtnetlink.RTA_DST, to.getAddress());
    }

    /** Appends a rule of the agent: packets from this address use this routing table. */
    static NetlinkWriter writeOurRule(NetlinkWriter out, InetAddress from, long priority, long table) {
        return lookUp(start(out, Rtnetlink.family(from), 0, Cidr.bits(from)), priority, table)
                .attribute(Rtnetlink.FRA_SRC, from.getAddress());
    }

    /** Appends a rule of the agent: this machine's own packets to this address use this routing table. */
    static NetlinkWriter writeOurRuleTo(NetlinkWriter out, InetAddress to, long priority, long table) {
        return lookUp(start(out, Rtnetlink.family(to), Cidr.bits(to), 0), priority, table)
                .attribute(Rtnetlink.FRA_DST, to.getAddress())
                .attributeText(Rtnetlink.FRA_IIFNAME, "lo");
    }

    private static NetlinkWriter lookUp(NetlinkWriter rule, long priority, long table) {
        return rule.u16(0) // res1, res2
                .u8(Rtnetlink.FR_ACT_TO_TBL)
                .u32(0) // flags
                .attributeU32(Rtnetlink.FRA_PRIORITY, priority)
                .attributeU32(Rtnetlink.FRA_TABLE, table)
                .attributeU8(Rtnetlink.FRA_PROTOCOL, AddressMessage.OUR_PROTOCOL);
    }

    /** Appends the question which route a packet would take. */
    static NetlinkWriter writeQuestion(NetlinkWriter out, InetAddress from, InetAddress to) {
        int bits = Cidr.bits(to);
        return start(out, Rtnetlink.family(to), bits, bits)
                .bytes(new byte[3]) // rtm_protocol, rtm_scope, rtm_type
                .u32(Rtnetlink.RTM_F_FIB_MATCH) // the entry of the routing table, not the resolved route
                .attribute(Rtnetlink.RTA_DST, to.getAddress())
                .attribute(Rtnetlink.RTA_SRC, from.getAddress());
    }

    /**
     * A request for the routes or rules of a family.
     *
     * @param protocol that of the wanted routes, 0 for all. Kernels before 4.20 list all routes
     */
    static NetlinkWriter dump(int type, int family, int protocol) {
        return start(NetlinkWriter.dump(type), family, 0, 0).u8(protocol).bytes(new byte[6]); // rtm_scope to rtm_flags
    }

    private static NetlinkWriter start(NetlinkWriter out, int family, int toBits, int fromBits) {
        return out.u8(family)
                .u8(toBits)
                .u8(fromBits)
                .u8(0) // rtm_tos
                .u8(Rtnetlink.RT_TABLE_UNSPEC); // the number of the table may need the 32 bits of an attribute
    }

    /** Whether the route is over this interface, and was added neither by the agent nor by the kernel itself. */
    boolean isOthers(int interfaceIndex) throws PacketFormatException {
        return !isOurs() && protocol != Rtnetlink.RTPROT_KERNEL && number(Rtnetlink.RTA_OIF) == interfaceIndex;
    }

    static NextHop parseNextHop(PacketReader in) throws PacketFormatException {
        RouteMessage route = parse(in);
        return new NextHop((int) route.number(Rtnetlink.RTA_OIF), route.address(Rtnetlink.RTA_GATEWAY), route.isOurs());
    }
}
