package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The intended way of replies from VIPs on one interface: directly to their own subnet, and by a gateway to all others.
 *
 * @param gateway empty if replies need none
 * @param vip the name of one of the VIPs
 * @param from its address
 * @param to a destination for which the kernel's route is checked. For a subnet that is the subnet's address, which has
 *     the same route
 * @param routes the routes that are needed for it
 */
record ReturnPath(
        Link link, Optional<InetAddress> gateway, String vip, InetAddress from, InetAddress to, List<VipRoute> routes) {
    /** The ways that these VIPs need, without duplicates. */
    static Collection<ReturnPath> of(Collection<HeldVip> all, HolderRules rules) {
        Map<Object, ReturnPath> ways = new LinkedHashMap<>();
        for (HeldVip held : all) {
            String name = held.vip().vip();
            VipDefinition definition = rules.of(held.vip());
            for (VipAddress address : held.vip().addresses()) {
                InetAddress ip = address.ip();
                Link link = held.linkOf(ip);
                if (ip.isLinkLocalAddress()) {
                    continue; // it has its route with the interface
                }
                // Subnets of two have no clients.
                if (definition.isLayer2() && address.prefixLength() < ip.getAddress().length * Byte.SIZE - 1) {
                    VipRoute route = new VipRoute.OnLink(link.index(), address.subnet(), address.prefixLength());
                    ways.computeIfAbsent(
                            route,
                            r -> new ReturnPath(link, Optional.empty(), name, ip, address.subnet(), List.of(route)));
                }
                definition.gateways().ips().stream()
                        .filter(gateway -> gateway.getClass() == ip.getClass())
                        .forEach(gateway -> ways.computeIfAbsent(
                                        new NextHop(link.index(), Optional.of(gateway), true),
                                        h -> new ReturnPath(
                                                link,
                                                Optional.of(gateway),
                                                name,
                                                ip,
                                                RouteTable.farAway(ip),
                                                new ArrayList<>()))
                                .routes
                                .add(new VipRoute.ByGateway(link.index(), ip, gateway)));
            }
        }
        return ways.values();
    }

    boolean leadsBy(Optional<NextHop> hop) {
        return hop.filter(h -> h.interfaceIndex() == link.index() && h.gateway().equals(gateway))
                .isPresent();
    }

    /**
     * Whether the machine has an address in the VIPs' subnet but reaches its neighbours through a router on the same
     * interface. Some clouds do that because they pass no Ethernet frames between machines. A direct route would cut
     * the machine off there.
     */
    boolean isForTheMachineToSay(Optional<NextHop> hop, AddressTable addresses) throws IOException {
        return routes.getFirst() instanceof VipRoute.OnLink(int index, InetAddress subnet, int prefixLength)
                && hop.filter(h -> h.interfaceIndex() == index).isPresent()
                && addresses.list(own -> !own.ours() && own.interfaceIndex() == index).stream()
                        .anyMatch(own -> new Cidr(subnet, prefixLength).hasInSubnet(own.ip()));
    }
}
