package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Tells which of the agents' routes and rules a VIP on this machine still needs. The VIP may be another cluster's.
 *
 * @param vips the addresses with the agents' protocol number
 */
record RoutesInUse(List<AddressMessage> vips) {
    static RoutesInUse of(NetlinkChannel channel) throws NetlinkException {
        return new RoutesInUse(
                AddressMessage.select(channel, address -> Optional.of(address).filter(AddressMessage::isOurs)));
    }

    /** Whether this is an agent's rule that no VIP needs. */
    boolean isUnusedRule(PacketReader in) throws PacketFormatException {
        RouteMessage rule = RouteMessage.parse(in);
        PacketReader protocol = rule.attributes().get(Rtnetlink.FRA_PROTOCOL);
        return protocol != null
                && protocol.u8("FRA_PROTOCOL") == AddressMessage.OUR_PROTOCOL
                && rule.address(rule.prefixLength() == 0 ? Rtnetlink.FRA_SRC : Rtnetlink.FRA_DST)
                        .filter(ip -> vips.stream().noneMatch(vip -> vip.ip().equals(ip)))
                        .isPresent();
    }

    /** Whether this is an agent's route that no VIP needs. */
    boolean isUnusedRoute(PacketReader in) throws PacketFormatException {
        RouteMessage route = RouteMessage.parse(in);
        if (!route.isOurs()) {
            return false;
        }
        Optional<InetAddress> destination = route.address(Rtnetlink.RTA_DST);
        if (destination.isEmpty()) {
            long table = route.number(Rtnetlink.RTA_TABLE);
            return vips.stream().noneMatch(vip -> RtnlRouteTable.tableOf(vip.ip()) == table);
        }
        Network subnet = new Network(destination.get(), route.prefixLength());
        long index = route.number(Rtnetlink.RTA_OIF);
        return vips.stream()
                .noneMatch(vip ->
                        vip.interfaceIndex() == index && subnet.contains(new Network(vip.ip(), vip.prefixLength())));
    }
}
