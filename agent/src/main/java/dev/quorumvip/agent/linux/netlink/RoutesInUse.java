package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/**
 * Tells which of the agents' routes and rules a VIP on this machine still needs. The VIP may be another cluster's.
 *
 * @param vips the addresses with the agents' protocol number
 */
record RoutesInUse(List<AddressMessage> vips) {
    static RoutesInUse of(RtnlChannel channel) throws NetlinkException {
        NetlinkWriter request = NetlinkWriter.dump(Rtnetlink.RTM_GETADDR)
                .u8(Rtnetlink.AF_UNSPEC)
                .bytes(new byte[7]); // ifa_prefixlen to ifa_index
        return new RoutesInUse(channel.exchange(request, "list addresses", AddressMessage::parse).stream()
                .filter(AddressMessage::isOurs)
                .toList());
    }

    /** Whether this is an agent's rule that no VIP needs. */
    boolean isUnusedRule(PacketReader in) throws PacketFormatException {
        in.bytes(12, "struct fib_rule_hdr");
        Map<Integer, PacketReader> attributes = NetlinkMessage.attributes(in);
        PacketReader protocol = attributes.get(Rtnetlink.FRA_PROTOCOL);
        PacketReader source = attributes.get(Rtnetlink.FRA_SRC);
        if (protocol == null || protocol.u8("FRA_PROTOCOL") != AddressMessage.OUR_PROTOCOL || source == null) {
            return false;
        }
        InetAddress from = source.ip(source.remaining(), "FRA_SRC");
        return vips.stream().noneMatch(vip -> vip.ip().equals(from));
    }

    /** Whether this is an agent's route that no VIP needs. */
    boolean isUnusedRoute(PacketReader in) throws PacketFormatException {
        in.u8("rtm_family");
        int prefixLength = in.u8("rtm_dst_len");
        in.bytes(3, "rtm_src_len to rtm_table");
        if (in.u8("rtm_protocol") != AddressMessage.OUR_PROTOCOL) {
            return false;
        }
        in.bytes(6, "rtm_scope to rtm_flags");
        Map<Integer, PacketReader> attributes = NetlinkMessage.attributes(in);
        PacketReader destination = attributes.get(Rtnetlink.RTA_DST);
        if (destination == null) {
            PacketReader table = attributes.get(Rtnetlink.RTA_TABLE);
            long number = table == null ? 0 : table.u32("RTA_TABLE");
            return vips.stream().noneMatch(vip -> RtnlRouteTable.tableOf(vip.ip()) == number);
        }
        Network subnet = new Network(destination.ip(destination.remaining(), "RTA_DST"), prefixLength);
        PacketReader link = attributes.get(Rtnetlink.RTA_OIF);
        int index = link == null ? 0 : link.i32("RTA_OIF");
        return vips.stream()
                .noneMatch(vip ->
                        vip.interfaceIndex() == index && subnet.contains(new Network(vip.ip(), vip.prefixLength())));
    }
}
