package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * Whether clients behind a router get answers by the interface that a VIP is on: of the VIPs that are here now, or else of
 * any on {@code iface}.
 */
record AnswerRouteCheck(AddressTable addresses, LinkTable links, RouteTable routes, String iface) implements Check {
    private static final String WHAT = "reply route";

    /** The kernel looks the route up as for a connection of the machine's own. */
    private static final InetAddress NO_SOURCE = InetAddress.ofLiteral("0.0.0.0");

    static Check ofThisMachine(String iface) {
        return () -> {
            try (RtnlAddressTable addresses = RtnlAddressTable.open();
                    RtnlLinkTable links = RtnlLinkTable.open();
                    RtnlRouteTable routes = RtnlRouteTable.open()) {
                return new AnswerRouteCheck(addresses, links, routes, iface).run();
            } catch (IOException e) {
                return cannotTell(e);
            }
        };
    }

    @Override
    public CheckOutcome run() {
        try {
            List<Link> all = links.list();
            List<BoundAddress> vips = addresses.listOurs();
            for (BoundAddress vip : vips) {
                Optional<String> other = otherThan(vip.interfaceIndex(), vip.ip(), all);
                if (other.isPresent()) {
                    return astray("replies from " + IpText.of(vip.ip()), other.get());
                }
            }
            Optional<Link> usual =
                    all.stream().filter(link -> link.name().equals(iface)).findFirst();
            if (vips.isEmpty() && usual.isEmpty()) {
                return CheckOutcome.notChecked(WHAT, "interface " + iface + " was not found", "");
            }
            Optional<String> other = vips.isEmpty() ? otherThan(usual.get().index(), NO_SOURCE, all) : Optional.empty();
            return other.isPresent()
                    ? astray("replies from a VIP on " + iface, other.get())
                    : CheckOutcome.ok(WHAT, "replies leave through the VIP's interface");
        } catch (IOException e) {
            return cannotTell(e);
        }
    }

    /** The interface by which an answer to a client behind a router leaves, if it is not that one. */
    private Optional<String> otherThan(int interfaceIndex, InetAddress vip, List<Link> all) throws IOException {
        return routes.nextHop(vip, RouteTable.farAway(vip))
                .map(NextHop::interfaceIndex)
                .filter(index -> index != interfaceIndex)
                .map(index -> all.stream()
                        .filter(link -> link.index() == index)
                        .map(Link::name)
                        .findFirst()
                        .orElse("several interfaces"));
    }

    private static CheckOutcome astray(String what, String way) {
        return CheckOutcome.warn(
                WHAT,
                what + " to clients behind a router leave through " + way + ", and may be dropped",
                "set the VIP's gateway to the router of the VIP's subnet: quorumvip vip set … --gateway IP");
    }

    private static CheckOutcome cannotTell(IOException e) {
        return CheckOutcome.notChecked(WHAT, String.valueOf(e.getMessage()), "");
    }
}
