package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.address.Link;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/**
 * The content of RTM_NEWLINK and RTM_DELLINK: {@code struct ifinfomsg} and its attributes.
 *
 * @param family ifi_family: AF_UNSPEC if the message is about the link itself, AF_BRIDGE if about its role as a bridge
 *     port
 * @param index ifi_index
 * @param flags ifi_flags, {@code IFF_} bits
 * @param name IFLA_IFNAME
 * @param mac IFLA_ADDRESS, {@link MacAddress#ZERO} if it is missing or does not have six bytes
 * @param master IFLA_MASTER, but 0 if that does not take over the link's traffic, such as a VRF
 */
record LinkMessage(int family, int index, long flags, String name, MacAddress mac, int master) {
    /** The kinds of masters that take over all traffic of their ports. */
    private static final Set<String> TAKES_ALL = Set.of("bridge", "bond", "team");

    static LinkMessage parse(PacketReader in) throws PacketFormatException {
        int start = in.position();
        int family = in.u8("ifi_family");
        in.bytes(3, "padding and ifi_type");
        int index = in.i32("ifi_index");
        long flags = in.u32("ifi_flags");
        in.u32("ifi_change");
        Map<Integer, PacketReader> attributes = NetlinkMessage.attributes(in);
        PacketReader name = attributes.get(Rtnetlink.IFLA_IFNAME);
        if (name == null) {
            throw new PacketFormatException("no IFLA_IFNAME", start);
        }
        PacketReader mac = attributes.get(Rtnetlink.IFLA_ADDRESS);
        return new LinkMessage(
                family,
                index,
                flags,
                text(name, "IFLA_IFNAME"),
                mac != null && mac.remaining() == MacAddress.LENGTH
                        ? MacAddress.of(mac.bytes(MacAddress.LENGTH, "IFLA_ADDRESS"))
                        : MacAddress.ZERO,
                master(attributes));
    }

    private static int master(Map<Integer, PacketReader> attributes) throws PacketFormatException {
        PacketReader master = attributes.get(Rtnetlink.IFLA_MASTER);
        PacketReader info = attributes.get(Rtnetlink.IFLA_LINKINFO);
        if (master == null || info == null) {
            return 0;
        }
        PacketReader kind = NetlinkMessage.attributes(info).get(Rtnetlink.IFLA_INFO_SLAVE_KIND);
        return kind != null && TAKES_ALL.contains(text(kind, "IFLA_INFO_SLAVE_KIND")) ? master.i32("IFLA_MASTER") : 0;
    }

    /** Appends a request for links. Without further attributes, it asks for all. */
    static NetlinkWriter writeQuery(NetlinkWriter out) {
        return out.u8(Rtnetlink.AF_UNSPEC)
                .bytes(new byte[15]) // padding, ifi_type, ifi_index, ifi_flags, ifi_change
                .attributeU32(Rtnetlink.IFLA_EXT_MASK, Rtnetlink.RTEXT_FILTER_SKIP_STATS);
    }

    /** Appends a request to set {@code net.ipv4.conf.INTERFACE.promote_secondaries}. */
    static NetlinkWriter writePromoteSecondaries(NetlinkWriter out, int index) {
        return out.u8(Rtnetlink.AF_UNSPEC)
                .u8(0)
                .u16(0) // ifi_type
                .u32(index)
                .u32(0) // ifi_flags
                .u32(0) // ifi_change
                .nested(
                        Rtnetlink.IFLA_AF_SPEC,
                        families -> families.nested(
                                Rtnetlink.AF_INET,
                                ipv4 -> ipv4.nested(
                                        Rtnetlink.IFLA_INET_CONF,
                                        conf -> conf.attributeU32(Rtnetlink.IPV4_DEVCONF_PROMOTE_SECONDARIES, 1))));
    }

    /** Whether this is about the link itself. A link that leaves a bridge also causes an RTM_DELLINK. */
    boolean isOfLink() {
        return family == Rtnetlink.AF_UNSPEC;
    }

    Link toLink() {
        boolean up = (flags & Rtnetlink.IFF_UP) != 0;
        return new Link(index, name, mac, up, (flags & Rtnetlink.IFF_LOWER_UP) != 0, master);
    }

    static String text(PacketReader value, String field) throws PacketFormatException {
        String text = new String(value.bytes(value.remaining(), field), StandardCharsets.UTF_8);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }
}
