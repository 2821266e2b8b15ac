package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows this machine's BGP sessions while it may hold a routed VIP. Call it only on the loop's thread. */
final class SessionWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SessionWatch.class);

    /** While all VIPs have their sessions. A lost session is noticed within this time. */
    private static final Duration CHECK = Duration.ofMillis(250);

    /** While one is missing. A search reads all TCP sockets of the machine. */
    private static final Duration SEARCH = Duration.ofSeconds(1);

    private final AgentLoop loop;
    private final BgpSessions sessions;
    private final BgpPeers peers;
    private final Runnable changed;
    private Collection<VipDefinition> vips = List.of();
    private boolean running;
    private boolean failing;
    private boolean missing = true;

    /** Null while that is not known. */
    private @Nullable Set<InetAddress> established;

    SessionWatch(AgentLoop loop, BgpSessions sessions, BgpPeers peers, Runnable changed) {
        this.loop = loop;
        this.sessions = sessions;
        this.peers = peers;
        this.changed = changed;
    }

    void watchFor(Collection<VipDefinition> routed) {
        vips = routed;
        missing = true;
        if (!running && peers.needed()) {
            look();
        }
    }

    Optional<InabilityReason> inability(VipDefinition vip) {
        Set<InetAddress> known = established;
        if (known == null) {
            return peers.needed() ? Optional.of(InabilityReason.UNCHECKED) : Optional.empty();
        }
        return vip.addresses().stream().allMatch(address -> peers.announce(address.ip(), known))
                ? Optional.empty()
                : Optional.of(InabilityReason.NO_BGP_SESSION);
    }

    private void look() {
        running = !vips.isEmpty();
        if (!running) {
            established = null;
            return;
        }
        loop.whenDone(sessions.established(missing), (found, failure) -> {
            if (failure != null && !failing) {
                LOG.atError()
                        .addKeyValue("reason", failure.getMessage())
                        .log("cannot read the BGP sessions: load the kernel module tcp_diag, or set bgp-peers to none");
            }
            failing = failure != null;
            update(failing ? Set.of() : found);
            loop.after(missing ? SEARCH : CHECK, this::look);
        });
    }

    private void update(Set<InetAddress> now) {
        boolean news = !now.equals(established);
        established = now;
        if (news || missing) {
            missing = vips.stream().anyMatch(vip -> inability(vip).isPresent());
        }
        if (news) {
            (missing ? LOG.atWarn() : LOG.atInfo())
                    .addKeyValue(
                            "established",
                            String.join(
                                    ", ", now.stream().map(IpText::of).sorted().toList()))
                    .log(
                            missing
                                    ? "a BGP session for routed VIPs is down: check the routing daemon. "
                                            + "Only the peers listed under 'established' are connected"
                                    : "BGP sessions are up");
            changed.run();
        }
    }
}
