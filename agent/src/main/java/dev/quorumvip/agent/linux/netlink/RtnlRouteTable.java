package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kernel's routes and rules over rtnetlink(7), as {@code ip route} and {@code ip rule} show them. Those of the
 * agent have the protocol number 0x51, which is 81.
 *
 * <p>A VIP with a gateway has its own routing table with a default route, and two rules for packets from the VIP: first
 * look for a route other than the default route in the main table, then use the VIP's table. So the VIP still reaches
 * containers and tunnels of the machine.
 */
public final class RtnlRouteTable implements RouteTable, AutoCloseable {
    /** Worse than any other route to the same subnet: DHCP clients and similar use metrics up to some thousand. */
    private static final int ON_LINK_METRIC = 1_000_000;

    /**
     * After the rules of VPNs that only take packets for their peers, such as Tailscale's at 5,270. Before those that
     * send everything through a tunnel, which wg-quick puts just before the main table's, 32,766.
     */
    private static final int RULE_PRIORITY = 20_000;

    private static final int CREATE = Netlink.NLM_F_CREATE;
    private static final Set<Integer> GONE = Set.of(Errno.ESRCH, Errno.ENOENT, Errno.ENODEV, Errno.ENXIO);

    /** What the kernel answers if there is no route, or one that rejects packets. */
    private static final Set<Integer> UNREACHABLE =
            Set.of(Errno.ENETUNREACH, Errno.EHOSTUNREACH, Errno.EACCES, Errno.EINVAL);

    private final NetlinkChannel channel;

    private RtnlRouteTable(NetlinkChannel channel) {
        this.channel = channel;
    }

    /** Opens the table of the calling thread's network namespace. Only changes need a privilege. */
    public static RtnlRouteTable open() throws NetlinkException {
        return new RtnlRouteTable(NetlinkChannel.openFiltering());
    }

    @Override
    public Map<VipRoute, IOException> addAll(Collection<VipRoute> routes) {
        return channel.changeAll("add the route", routes, RtnlRouteTable::additions, Set.of(Errno.EEXIST));
    }

    @Override
    public Map<VipRoute, IOException> removeAll(Collection<VipRoute> routes) {
        return channel.changeAll("remove the route", routes, RtnlRouteTable::removals, GONE);
    }

    @Override
    public void removeOurs() throws NetlinkException {
        RoutesInUse inUse = RoutesInUse.of(channel);
        List<NetlinkChannel.Change> removals = new ArrayList<>();
        for (int family : new int[] {Rtnetlink.AF_INET, Rtnetlink.AF_INET6}) {
            removals.addAll(removalsOf(
                    "list rules",
                    RouteMessage.dump(Rtnetlink.RTM_GETRULE, family, 0),
                    inUse::isUnusedRule,
                    Rtnetlink.RTM_DELRULE));
            removals.addAll(removalsOf(
                    "list routes",
                    RouteMessage.dump(Rtnetlink.RTM_GETROUTE, family, AddressMessage.OUR_PROTOCOL),
                    inUse::isUnusedRoute,
                    Rtnetlink.RTM_DELROUTE));
        }
        for (NetlinkException refusal : channel.changeAll(
                        removals, number -> "remove a route or rule that an agent added")
                .values()) {
            if (!GONE.contains(refusal.errno())) {
                throw refusal;
            }
        }
    }

    private List<NetlinkChannel.Change> removalsOf(
            String what, NetlinkWriter request, NetlinkChannel.Parser<Boolean> isOurs, int removal)
            throws NetlinkException {
        try {
            return channel.list(request, what, isOurs, Integer.MAX_VALUE).stream()
                    .<NetlinkChannel.Change>map(content -> flags -> new NetlinkWriter(removal, flags).bytes(content))
                    .toList();
        } catch (NetlinkException e) {
            // This kernel has no IPv6, or no rules.
            if (e.errno() == Errno.EAFNOSUPPORT || e.errno() == Errno.EOPNOTSUPP) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public Optional<NextHop> nextHop(InetAddress vip, InetAddress client) throws NetlinkException {
        NetlinkWriter question = RouteMessage.writeQuestion(
                new NetlinkWriter(Rtnetlink.RTM_GETROUTE, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK), vip, client);
        String what = "look up the route from " + vip.getHostAddress() + " to " + client.getHostAddress();
        try {
            return channel.exchange(question, what, RouteMessage::parseNextHop).stream()
                    .findFirst();
        } catch (NetlinkException e) {
            if (UNREACHABLE.contains(e.errno())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Closes the socket. Later calls fail with EBADF. The routes stay. */
    @Override
    public void close() {
        channel.close();
    }

    /** A table is filled before rules name it. */
    private static List<NetlinkChannel.Change> additions(VipRoute route) {
        return switch (route) {
            case VipRoute.OnLink onLink ->
                List.of(route(onLink, Rtnetlink.RTM_NEWROUTE, CREATE | Netlink.NLM_F_APPEND));
            // With the VIP as its source, the kernel removes an IPv4 route together with the address. It clears the
            // source of an IPv6 route, which BIRD's filter notices.
            case VipRoute.Advertised advertised ->
                List.of(flags -> route(advertised, Rtnetlink.RTM_NEWROUTE, CREATE | Netlink.NLM_F_REPLACE)
                        .write(flags)
                        .attribute(Rtnetlink.RTA_PREFSRC, advertised.vip().getAddress())
                        .attributeU32(Rtnetlink.RTA_EXPIRES, VipRoute.Advertised.LIFETIME.toSeconds()));
            case VipRoute.Handover handover -> {
                List<NetlinkChannel.Change> changes = new ArrayList<>(
                        bypass(handover, Rtnetlink.RTM_NEWROUTE, Rtnetlink.RTM_NEWRULE, CREATE | Netlink.NLM_F_EXCL));
                changes.add(flags -> route(handover, Rtnetlink.RTM_NEWROUTE, CREATE | Netlink.NLM_F_REPLACE)
                        .write(flags)
                        .attributeU32(Rtnetlink.RTA_EXPIRES, VipRoute.Advertised.LIFETIME.toSeconds()));
                yield changes;
            }
            case VipRoute.ByGateway byGateway ->
                List.of(
                        route(byGateway, Rtnetlink.RTM_NEWROUTE, CREATE | Netlink.NLM_F_REPLACE),
                        mainTableRule(byGateway, Rtnetlink.RTM_NEWRULE, CREATE | Netlink.NLM_F_EXCL),
                        ownTableRule(byGateway, Rtnetlink.RTM_NEWRULE, CREATE | Netlink.NLM_F_EXCL));
        };
    }

    private static List<NetlinkChannel.Change> removals(VipRoute route) {
        NetlinkChannel.Change removal = route(route, Rtnetlink.RTM_DELROUTE, 0);
        return switch (route) {
            case VipRoute.ByGateway rules ->
                List.of(
                        ownTableRule(rules, Rtnetlink.RTM_DELRULE, 0),
                        mainTableRule(rules, Rtnetlink.RTM_DELRULE, 0),
                        removal);
            case VipRoute.Handover handover ->
                Stream.concat(
                                Stream.of(removal),
                                bypass(handover, Rtnetlink.RTM_DELROUTE, Rtnetlink.RTM_DELRULE, 0).stream())
                        .toList();
            default -> List.of(removal);
        };
    }

    /** A route to the VIP in its own table, and a rule that sends this machine's own packets there. */
    private static List<NetlinkChannel.Change> bypass(
            VipRoute.Handover route, int routeType, int ruleType, int ownFlags) {
        InetAddress vip = route.vip();
        return route.gateway()
                .map(gateway -> List.<NetlinkChannel.Change>of(
                        flags -> RouteMessage.writeByGateway(
                                new NetlinkWriter(routeType, ownFlags | flags),
                                vip,
                                bits(vip),
                                gateway,
                                route.interfaceIndex(),
                                tableOf(vip)),
                        flags -> RouteMessage.writeOurRuleTo(
                                new NetlinkWriter(ruleType, ownFlags | flags), vip, RULE_PRIORITY, tableOf(vip))))
                .orElse(List.of());
    }

    private static int bits(InetAddress ip) {
        return Cidr.bits(ip);
    }

    private static NetlinkChannel.Change route(VipRoute route, int type, int ownFlags) {
        return flags -> {
            NetlinkWriter out = new NetlinkWriter(type, ownFlags | flags);
            return switch (route) {
                case VipRoute.OnLink(int link, InetAddress subnet, int prefixLength) ->
                    RouteMessage.writeDirect(out, subnet, prefixLength, link, ON_LINK_METRIC);
                case VipRoute.Advertised(int link, InetAddress vip, long metric) ->
                    RouteMessage.writeDirect(out, vip, bits(vip), link, metric);
                case VipRoute.Handover handover ->
                    RouteMessage.writeBlackHole(out, handover.vip(), VipRoute.Handover.METRIC);
                case VipRoute.ByGateway(int link, InetAddress vip, InetAddress gateway) ->
                    RouteMessage.writeByGateway(out, gateway, 0, gateway, link, tableOf(vip));
            };
        };
    }

    private static NetlinkChannel.Change mainTableRule(VipRoute.ByGateway route, int type, int ownFlags) {
        return flags -> RouteMessage.writeOurRule(
                        new NetlinkWriter(type, ownFlags | flags), route.vip(), RULE_PRIORITY, Rtnetlink.RT_TABLE_MAIN)
                .attributeU32(Rtnetlink.FRA_SUPPRESS_PREFIXLEN, 0);
    }

    private static NetlinkChannel.Change ownTableRule(VipRoute.ByGateway route, int type, int ownFlags) {
        return flags -> RouteMessage.writeOurRule(
                new NetlinkWriter(type, ownFlags | flags), route.vip(), RULE_PRIORITY + 1, tableOf(route.vip()));
    }

    /**
     * The number of a VIP's table, which is always the same: its IPv4 address as a number, or for IPv6, which has its
     * own tables, the exclusive or of its four words. Numbers below 2²⁴ are left to users, since no VIP is in
     * 0.0.0.0/8.
     */
    static long tableOf(InetAddress vip) {
        ByteBuffer octets = ByteBuffer.wrap(vip.getAddress());
        int table = 0;
        while (octets.hasRemaining()) {
            table ^= octets.getInt();
        }
        return Integer.toUnsignedLong(vip instanceof Inet6Address ? table | 1 << 31 : table);
    }
}
