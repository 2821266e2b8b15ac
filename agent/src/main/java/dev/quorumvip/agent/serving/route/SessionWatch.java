package dev.quorumvip.agent.serving.route;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows this machine's BGP sessions while it may hold a routed VIP. Call it only on the loop's thread.
 *
 * <ul>
 *   <li>After a peer has been silent for {@link #IN_DOUBT}, the machine keeps its VIPs, but gets no more.
 *   <li>After {@link #DOWN}, the session no longer counts.
 * </ul>
 *
 * <p>If a router falls silent for all machines, all are in doubt before the first one counts it as down. So no VIP moves to a
 * machine that could not announce it.
 */
final class SessionWatch {
    private static final Logger LOG = LoggerFactory.getLogger(SessionWatch.class);

    /** A closed session is noticed within this time. */
    private static final Duration CHECK = Duration.ofMillis(250);

    /** While a session is missing. A search reads all TCP sockets of the machine. */
    private static final Duration SEARCH = Duration.ofSeconds(1);

    /** Above the longest delay of an acknowledgment, 0.5 s (RFC 9293 §3.8.6.3). */
    private static final Duration IN_DOUBT = Duration.ofMillis(700);

    /** TCP has sent a keepalive four times by then. The silence begins at most 1.5 s after a fault. */
    private static final Duration DOWN = Duration.ofMillis(2_500);

    private final AgentLoop loop;
    private final BgpSessions sessions;
    private final BgpPeers peers;
    private final Runnable changed;
    private Collection<VipDefinition> vips = List.of();
    private boolean running;
    private boolean failing;
    private boolean missing = true;
    private long searchAt;
    private CompletableFuture<Map<BgpPeer, Duration>> listing = CompletableFuture.completedFuture(Map.of());

    /** Null while that is not known. */
    private @Nullable Connected connected;

    /** @param answering those of {@code up} that are not in doubt */
    private record Connected(Set<BgpPeer> up, Set<BgpPeer> answering) {}

    SessionWatch(AgentLoop loop, BgpSessions sessions, BgpPeers peers, Runnable changed) {
        this.loop = loop;
        this.sessions = sessions;
        this.peers = peers;
        this.changed = changed;
    }

    void watchFor(Collection<VipDefinition> routed) {
        vips = routed;
        missing = true;
        searchAt = loop.now();
        if (!running && peers.needed()) {
            look();
        }
    }

    /** The peers whose sessions count. */
    List<BgpPeer> routers() {
        return connected == null
                ? List.of()
                : connected.up.stream().filter(peers::include).toList();
    }

    Optional<InabilityReason> inability(VipDefinition vip) {
        Connected known = connected;
        if (known == null) {
            return peers.needed() ? Optional.of(InabilityReason.UNCHECKED) : Optional.empty();
        } else if (announced(vip, known.answering)) {
            return Optional.empty();
        }
        return Optional.of(announced(vip, known.up) ? InabilityReason.UNCHECKED : InabilityReason.NO_BGP_SESSION);
    }

    /** Works also while no VIP is routed, and so nothing is watched. */
    void tryOut(VipDefinition vip, Consumer<Optional<InabilityReason>> then) {
        if (!peers.needed()) {
            then.accept(Optional.empty());
            return;
        }
        loop.whenDone(
                established(true),
                (found, failure) -> then.accept(
                        failure == null && announced(vip, below(DOWN, found))
                                ? Optional.empty()
                                : Optional.of(InabilityReason.NO_BGP_SESSION)));
    }

    /** Joins a listing that is under way, because only one may run. */
    private CompletableFuture<Map<BgpPeer, Duration>> established(boolean search) {
        if (listing.isDone()) {
            listing = sessions.established(search);
        }
        return listing;
    }

    private boolean announced(VipDefinition vip, Set<BgpPeer> by) {
        return vip.addresses().stream().allMatch(address -> peers.announce(address.ip(), by));
    }

    private void look() {
        running = !vips.isEmpty();
        if (!running) {
            connected = null;
            return;
        }
        boolean search = missing && loop.now() - searchAt >= 0;
        if (search) {
            searchAt = loop.now() + SEARCH.toNanos();
        }
        loop.whenDone(established(search), (found, failure) -> {
            if (failure != null && !failing) {
                LOG.atError()
                        .addKeyValue("reason", failure.getMessage())
                        .log("cannot read the BGP sessions: load the kernel module tcp_diag, or set bgp-peers to none");
            }
            failing = failure != null;
            Map<BgpPeer, Duration> silences = failing ? Map.of() : found;
            update(new Connected(below(DOWN, silences), below(IN_DOUBT, silences)));
            loop.after(CHECK, this::look);
        });
    }

    private static Set<BgpPeer> below(Duration limit, Map<BgpPeer, Duration> silences) {
        return silences.entrySet().stream()
                .filter(silence -> silence.getValue().compareTo(limit) < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private void update(Connected now) {
        Connected before = connected;
        connected = now;
        if (!now.equals(before) || missing) {
            missing = !vips.stream().allMatch(vip -> announced(vip, now.answering));
        }
        if (before == null || !now.up.equals(before.up)) {
            log(now.up);
        }
        if (!now.equals(before)) {
            changed.run();
        }
    }

    private void log(Set<BgpPeer> up) {
        boolean enough = vips.stream().allMatch(vip -> announced(vip, up));
        (enough ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue(
                        "established",
                        up.stream().map(BgpPeer::toString).sorted().collect(Collectors.joining(", ")))
                .log(
                        enough
                                ? "BGP sessions are up"
                                : "a BGP session for routed VIPs is down: check the routing daemon and the link to the "
                                        + "router. Only the peers listed under 'established' are connected and answer");
    }
}
