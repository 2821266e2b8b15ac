package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports routers that redirect clients in this machine's subnet to it. Such a client keeps sending to this machine for minutes
 * after a move, and no other machine can correct that. Must be used on the loop.
 */
final class RedirectWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RedirectWatch.class);

    /** The delay before the first probe, so that the routers have the new routes. */
    private static final Duration FIRST = Duration.ofSeconds(2);

    /**
     * Linux stops redirecting a sender that ignores redirects, unless the sender pauses for 20 s
     * (net.ipv4.route.redirect_silence).
     */
    private static final Duration AGAIN = Duration.ofSeconds(30);

    private static final String FINDING = "redirects";

    private final AgentLoop loop;
    private final RedirectProbe probe;
    private final RouteTable routes;
    private final Supplier<List<BgpPeer>> peers;
    private final FindingBoard findings;
    private final Alarm next;
    private Collection<HeldVip> held = List.of();

    RedirectWatch(
            AgentLoop loop,
            RedirectProbe probe,
            RouteTable routes,
            Supplier<List<BgpPeer>> peers,
            FindingBoard findings) {
        this.loop = loop;
        this.probe = probe;
        this.routes = routes;
        this.peers = peers;
        this.findings = findings;
        this.next = new Alarm(loop, this::look);
    }

    void holds(Collection<HeldVip> now) {
        if (held.isEmpty() && !now.isEmpty()) {
            next.after(FIRST);
        } else if (now.isEmpty() && !held.isEmpty()) {
            report(Set.of());
        }
        held = now;
    }

    private void look() {
        if (held.isEmpty()) {
            return;
        }
        next.after(AGAIN);
        List<InetAddress> vips =
                held.stream().flatMap(vip -> vip.ips().stream()).toList();
        loop.whenDone(probe.redirecting(routers(vips), vips), (found, failure) -> {
            if (failure != null) {
                LOG.atDebug().setCause(failure).log("cannot probe for ICMP redirects");
            } else if (!held.isEmpty()) {
                report(found);
            }
        });
    }

    private void report(Set<InetAddress> routers) {
        if (routers.isEmpty()) {
            findings.clear(FINDING);
        } else {
            findings.raise(
                    FINDING,
                    new MachineDiagnostic.RouterRedirects(routers.stream()
                            .sorted(Comparator.comparing(IpText::of))
                            .toList()));
        }
    }

    /** Clients probably use one of the BGP peers, or the same default gateway as this machine. */
    private Set<InetAddress> routers(List<InetAddress> vips) {
        Set<InetAddress> routers = new HashSet<>();
        peers.get().forEach(peer -> routers.add(peer.ip()));
        Set<InetAddress> families = new HashSet<>();
        vips.stream()
                .filter(vip -> families.add(RouteTable.farAway(vip)))
                .forEach(vip ->
                        routes.defaultRoute(vip).flatMap(NextHop::gateway).ifPresent(routers::add));
        return routers;
    }
}
