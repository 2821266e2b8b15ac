package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.WrongReturnPath;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that replies from VIPs leave by the interface that they are on.
 *
 * <ul>
 *   <li>After VIPs were bound, it adds routes to their subnets and, if they have gateways, routes by those.
 *   <li>It checks them after each change of an address, an interface or a definition, and every second, because other
 *       programs may remove routes.
 *   <li>It removes a route when the last VIP that needs it has left, also of other clusters, or when the machine has one of its own.
 * </ul>
 *
 * <p>It also asks the kernel for the way of a reply, to be able to warn if that is still the wrong one.
 */
final class RouteKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(RouteKeeper.class);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** A lookup shows only whether one VIP's route works, so the routes and rules of gateways are added again this often. */
    private static final Duration RESTORE = Duration.ofSeconds(3);

    private final RouteTable table;
    private final AddressTable addresses;
    private final LinkTable links;
    private final MonotonicClock clock;
    private final HolderRules rules;
    /** The routes that this agent has added. */
    private final Set<VipRoute> there = new HashSet<>();

    private List<HeldVip> held = List.of();
    private Collection<ReturnPath> ways = List.of();
    private List<WrongReturnPath> astray = List.of();
    private long lookedAt;
    private long restoredAt;
    private boolean changed;
    private boolean rulesChanged;

    RouteKeeper(RouteTable table, AddressTable addresses, LinkTable links, MonotonicClock clock, HolderRules rules) {
        this.table = table;
        this.addresses = addresses;
        this.links = links;
        this.clock = clock;
        this.rules = rules;
        this.restoredAt = clock.nanos();
    }

    /** An address or an interface has changed, and with it perhaps the kernel's routes. */
    void lookAgain() {
        changed = true;
    }

    /** Definitions have changed, and with them perhaps the gateways. */
    void rulesChanged() {
        rulesChanged = true;
    }

    /** VIPs whose replies leave by another way in spite of the routes. */
    List<WrongReturnPath> astray() {
        return astray;
    }

    /** @param now all VIPs that are held. Pass the same list object while they do not change */
    void keep(List<HeldVip> now) {
        boolean due = !now.isEmpty() && clock.nanos() - lookedAt >= LOOK.toNanos();
        if (now != held || rulesChanged) {
            ways = ReturnPath.of(now, rules);
        } else if (!changed && !due) {
            return;
        }
        held = now;
        changed = false;
        rulesChanged = false;
        lookedAt = clock.nanos();
        try {
            look();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot read the kernel's routes: replies from VIPs may take the wrong route");
        }
    }

    private void look() throws IOException {
        Set<VipRoute> wanted = new HashSet<>();
        ways.forEach(way -> wanted.addAll(way.routes()));
        release(there.stream().filter(route -> !wanted.contains(route)).toList());
        boolean restore = clock.nanos() - restoredAt >= RESTORE.toNanos();
        if (restore) {
            restoredAt = clock.nanos();
        }
        List<WrongReturnPath> news = new ArrayList<>();
        for (ReturnPath way : ways) {
            Optional<NextHop> hop = table.nextHop(way.from(), way.to());
            boolean leads = way.leadsBy(hop);
            if (leads ? !hop.orElseThrow().ours() : way.isForTheMachineToSay(hop, addresses)) {
                takeAway(way.routes());
            } else if (!leads
                    || !there.containsAll(way.routes())
                    || (restore && way.gateway().isPresent())) {
                Map<VipRoute, IOException> refused = table.addAll(way.routes());
                there.addAll(way.routes());
                hop = table.nextHop(way.from(), way.to());
                if (!way.leadsBy(hop)) {
                    news.add(new WrongReturnPath(
                            way.vip(),
                            way.link().name(),
                            way.gateway(),
                            nameOf(hop),
                            refused.values().stream().findFirst().map(IOException::getMessage)));
                }
            }
        }
        if (!news.equals(astray)) {
            news.forEach(wrong -> LOG.atWarn()
                    .addKeyValue("vip", wrong.vip())
                    .addKeyValue("interface", wrong.iface())
                    .addKeyValue("actual", wrong.actual())
                    .log("the replies from a VIP leave by the wrong route"));
            astray = List.copyOf(news);
        }
    }

    /** Removes routes that this agent no longer needs. The route to a subnet stays for another agent's VIP in it. */
    private void release(List<VipRoute> routes) throws IOException {
        if (routes.stream().anyMatch(VipRoute.OnLink.class::isInstance)) {
            Set<InetAddress> own = new HashSet<>();
            held.forEach(vip -> own.addAll(vip.ips()));
            for (BoundAddress other : addresses.listOurs()) {
                if (!own.contains(other.ip())) {
                    routes.stream().filter(route -> serves(route, other)).forEach(there::remove);
                }
            }
        }
        takeAway(routes);
    }

    private static boolean serves(VipRoute route, BoundAddress address) {
        return route instanceof VipRoute.OnLink(int index, InetAddress subnet, int prefixLength)
                && index == address.interfaceIndex()
                && new Cidr(subnet, prefixLength).hasInSubnet(address.ip());
    }

    private void takeAway(Collection<VipRoute> routes) {
        List<VipRoute> ours = routes.stream().filter(there::contains).toList();
        if (!ours.isEmpty()) {
            table.removeAll(ours)
                    .forEach((route, why) -> LOG.atWarn()
                            .addKeyValue("route", route)
                            .setCause(why)
                            .log("cannot remove a route"));
            ours.forEach(there::remove);
        }
    }

    private String nameOf(Optional<NextHop> hop) throws IOException {
        if (hop.isEmpty()) {
            return "no interface";
        }
        int index = hop.get().interfaceIndex();
        return links.list().stream()
                .filter(link -> link.index() == index)
                .map(Link::name)
                .findFirst()
                .orElse("several interfaces");
    }
}
