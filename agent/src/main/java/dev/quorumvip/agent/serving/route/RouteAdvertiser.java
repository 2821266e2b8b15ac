package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a kernel route for each address of a held VIP, with the metric of its grant.
 *
 * <ul>
 *   <li>After a VIP was bound, it adds the routes. It adds them again every two seconds, because IPv6 routes expire and other
 *       programs may remove routes.
 *   <li>After the kernel has rejected a route, it retries. After ten consecutive failures it releases the VIP.
 *   <li>Before a VIP is unbound, it removes the routes. In a planned move, blackhole routes with the worst metric replace them
 *       for {@link #HANDOVER}, so that routers have a route until the successor's arrives.
 * </ul>
 */
public final class RouteAdvertiser implements Advertiser {
    private static final Logger LOG = LoggerFactory.getLogger(RouteAdvertiser.class);

    private static final Duration REFRESH = VipRoute.Advertised.LIFETIME.dividedBy(5);
    private static final Duration RETRY = Duration.ofMillis(100);
    private static final int ATTEMPTS = 10;

    /** Ten times the duration of a move. It is not longer, because local containers cannot reach the VIP during this time. */
    private static final Duration HANDOVER = Duration.ofSeconds(1);

    /** The advertiser's dependencies on the host. */
    public record Parts(
            RouteTable routes,
            AddressTable addresses,
            LinkTable links,

            BgpSessions sessions,
            RedirectProbe redirects,
            FindingBoard findings) {}

    private final AgentLoop loop;
    private final RouteTable table;
    private final SessionWatch sessions;
    private final SubnetAnnouncer subnets;
    private final RedirectWatch redirects;
    private final Listener listener;
    private final Map<GrantNumber, Advertisement> active = new HashMap<>();

    /** The handover routes, each with its expiry time. */
    private final Map<VipRoute, Long> handovers = new HashMap<>();

    private long dueNanos;

    private static final class Advertisement {
        private final HeldVip held;
        private final List<VipRoute> routes;
        private Runnable advertised;
        private int failures;

        Advertisement(HeldVip held, Runnable advertised) {
            long metric = VipRoute.Advertised.metricOf(held.vip().grant());
            this.held = held;
            this.advertised = advertised;
            this.routes = held.addresses().stream()
                    .<VipRoute>map(address -> new VipRoute.Advertised(address.interfaceIndex(), address.ip(), metric))
                    .toList();
        }
    }

    public RouteAdvertiser(AgentLoop loop, Parts parts, BgpPeers peers, Advertiser layer2, Listener listener) {
        this.loop = loop;
        this.table = parts.routes;
        this.sessions = new SessionWatch(loop, parts.sessions, peers, listener::changed);
        this.subnets = new SubnetAnnouncer(layer2, parts.addresses, parts.links);
        this.redirects = new RedirectWatch(loop, parts.redirects, table, sessions::routers, parts.findings);
        this.listener = listener;
    }

    @Override
    public Optional<InabilityReason> inability(VipDefinition vip) {
        return sessions.inability(vip);
    }

    @Override
    public void tryOut(VipDefinition vip, Consumer<Optional<InabilityReason>> then) {
        sessions.tryOut(vip, then);
    }

    @Override
    public void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {
        sessions.watchFor(own);
    }

    @Override
    public void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised) {
        if (active.isEmpty()) {
            dueNanos = loop.now() + REFRESH.toNanos();
        }
        Advertisement next = new Advertisement(held, advertised);
        Advertisement before = active.put(held.vip().grant(), next);
        if (before != null) {
            remove(before.routes.stream()
                    .filter(route -> !next.routes.contains(route))
                    .toList());
            next.failures = before.failures;
        }
        add(List.of(next));
        subnets.advertise(held, schedule);
    }

    @Override
    public void advertiseAgain(HeldVip held) {
        Optional.ofNullable(active.get(held.vip().grant())).ifPresent(current -> add(List.of(current)));
        subnets.advertiseAgain(held);
    }

    @Override
    public void observe(NetworkEvent event) {
        subnets.observe(event);
    }

    @Override
    public void holds(Collection<HeldVip> held) {
        redirects.holds(held);
    }

    @Override
    public boolean confirmed(HeldVip held) {
        Advertisement current = active.get(held.vip().grant());
        return current != null && current.failures == 0;
    }

    @Override
    public void handOver(Collection<GrantNumber> grants, Runnable then) {
        Map<InetAddress, Optional<NextHop>> defaults = new HashMap<>();
        List<VipRoute> routes = new ArrayList<>();
        for (GrantNumber grant : grants) {
            Advertisement current = active.get(grant);
            for (AddressOnLink address : current == null ? List.<AddressOnLink>of() : current.held.addresses()) {
                InetAddress vip = address.ip();
                Optional<NextHop> hop =
                        defaults.computeIfAbsent(RouteTable.farAway(vip), family -> table.defaultRoute(vip));
                routes.add(new VipRoute.Handover(
                        hop.map(NextHop::interfaceIndex).orElse(address.interfaceIndex()),
                        vip,
                        hop.flatMap(NextHop::gateway)));
            }
        }
        if (routes.isEmpty() && handovers.isEmpty()) {
            then.run();
            return;
        }
        long end = loop.now() + HANDOVER.toNanos();
        routes.forEach(route -> handovers.put(route, end));
        table.addAll(routes)
                .forEach((route, why) -> LOG.atWarn()
                        .addKeyValue("route", route)
                        .addKeyValue("reason", why.getMessage())
                        .log("the VIP's route was not added: routers may have no route during the move"));
        loop.after(HANDOVER, () -> {
            List<VipRoute> ended = handovers.entrySet().stream()
                    .filter(handover -> end - handover.getValue() >= 0)
                    .map(Map.Entry::getKey)
                    .toList();
            ended.forEach(handovers::remove);
            remove(ended);
            then.run();
        });
    }

    @Override
    public void withdraw(HeldVip held) {
        subnets.withdraw(held);
        Optional.ofNullable(active.remove(held.vip().grant())).ifPresent(gone -> remove(gone.routes));
    }

    @Override
    public OptionalLong tick() {
        if (active.isEmpty()) {
            return OptionalLong.empty();
        }
        if (loop.now() - dueNanos >= 0) {
            dueNanos = loop.now() + REFRESH.toNanos();
            add(List.copyOf(active.values()));
        }
        long announcement = subnets.tick().orElse(dueNanos);
        return OptionalLong.of(announcement - dueNanos < 0 ? announcement : dueNanos);
    }

    private void add(List<Advertisement> some) {
        Map<VipRoute, IOException> refused =
                table.addAll(some.stream().flatMap(each -> each.routes.stream()).toList());
        for (Advertisement each : some) {
            each.routes.stream()
                    .map(refused::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .ifPresentOrElse(why -> refused(each, why), () -> added(each));
        }
    }

    private void added(Advertisement current) {
        if (current.failures > 0) {
            current.failures = 0;
            listener.changed();
        }
        Runnable once = current.advertised;
        current.advertised = () -> {};
        once.run();
    }

    private void refused(Advertisement current, IOException why) {
        dueNanos = loop.now() + RETRY.toNanos();
        current.failures++;
        if (current.failures == 1) {
            LOG.atWarn()
                    .addKeyValue("vip", current.held.vip().vip())
                    .addKeyValue("reason", why.getMessage())
                    .log("the VIP's route was not added: retrying");
            listener.changed();
        } else if (current.failures >= ATTEMPTS) {
            listener.failed(current.held.vip());
        }
    }

    private void remove(List<VipRoute> routes) {
        table.removeAll(routes)
                .forEach((route, why) -> LOG.atWarn()
                        .addKeyValue("route", route)
                        .addKeyValue("reason", why.getMessage())
                        .log("the VIP's route was not removed: the kernel will remove it when the address is "
                                + "removed or the route expires"));
    }
}
