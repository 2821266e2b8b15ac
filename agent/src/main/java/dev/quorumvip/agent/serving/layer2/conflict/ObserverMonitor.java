package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on nodes that do not hold a VIP. It regularly asks which machine has the VIP's address, and reports a conflict
 * if another one than the holder answers. {@link SilenceWatch} reports if none does.
 *
 * <p>While a VIP moves, its former holder may still answer. So a wrong answer of a member counts only if the next
 * request has the same result. An answer from outside the cluster counts immediately. Call it only on the loop's
 * thread.
 */
final class ObserverMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ObserverMonitor.class);

    private static final Duration REVIEW = Duration.ofSeconds(1);

    /** An address that another node holds, and the interface on which to ask for it. */
    record Target(ObservedAddress watched, GrantNumber grant, LiveLink link) {}

    private final AgentLoop loop;
    private final SegmentMonitor segment;
    private final Map<Zone, ArpObserver> observers = new HashMap<>();
    private final SilenceWatch silence;
    private final Alarm tick;
    private final Alarm review;
    private final Map<String, Raised> alarms = new HashMap<>();
    private Map<Zone, Map<InetAddress, Target>> links = Map.of();
    private Set<InetAddress> asked = Set.of();
    private KnownMacs known = new KnownMacs(Set.of(), Set.of());

    private record Raised(Claimant claimant, long toldNanos) {}

    ObserverMonitor(AgentLoop loop, SegmentMonitor segment) {
        this.loop = loop;
        this.segment = segment;
        this.silence = new SilenceWatch(segment);
        this.tick = new Alarm(loop, this::tick);
        this.review = new Alarm(loop, this::review);
    }

    /** Sets the MAC addresses of the cluster's nodes. */
    void knows(KnownMacs now) {
        known = now;
    }

    /** From now on, other nodes hold exactly these addresses. */
    void watch(List<Target> targets) {
        Map<Zone, Map<InetAddress, Target>> now = new HashMap<>();
        for (Target target : targets) {
            InetAddress ip = target.watched.address();
            now.computeIfAbsent(Zone.of(ip, target.link.now().index()), zone -> new LinkedHashMap<>())
                    .put(ip, target);
        }
        links = now;
        silence.watch(targets);
        observers.keySet().retainAll(now.keySet());
        now.forEach((zone, there) -> observers
                .computeIfAbsent(zone, first -> new ArpObserver(loop.now(), seen -> concluded(zone, seen)))
                .watch(there.values().stream().map(Target::watched).toList()));
        next();
        if (!now.isEmpty() || !alarms.isEmpty()) {
            review.within(REVIEW);
        }
    }

    /**
     * The addresses whose ARP and neighbour discovery frames this class needs now: those that it has just asked for. A set that
     * was returned never changes.
     */
    Set<InetAddress> addresses() {
        return asked;
    }

    /** A claim was heard on the segment. */
    void heard(int interfaceIndex, NeighbourClaim claim) {
        ArpObserver observer = observers.get(Zone.of(claim.address(), interfaceIndex));
        if (observer != null) {
            observer.heard(claim);
        }
        silence.heard(interfaceIndex, claim);
    }

    private void concluded(Zone zone, Sighting seen) {
        Target target = links.getOrDefault(zone, Map.of()).get(seen.address());
        if (target != null && silence.concluded(target, seen)) {
            Objects.requireNonNull(observers.get(zone)).askAgain(seen);
        }
    }

    /** The last sighting of an address of {@code vip}; empty if it was not asked for yet. */
    Optional<Sighting> sighting(String vip, InetAddress address) {
        return observers.values().stream()
                .flatMap(observer -> observer.sighting(address).stream())
                .filter(seen -> seen.vip().equals(vip))
                .findAny();
    }

    private void tick() {
        List<Target> due = new ArrayList<>();
        observers.forEach((zone, observer) -> observer.tick(loop.now()).stream()
                .map(links.getOrDefault(zone, Map.of())::get)
                .filter(Objects::nonNull)
                .forEach(due::add));
        Map<Target, Optional<InetAddress>> controls = new HashMap<>();
        due.forEach(target -> controls.put(target, silence.asking(target)));
        next();
        segment.listen();
        for (Target target : due) {
            InetAddress ip = target.watched.address();
            if (!segment.askWho(target.link.now(), ip)) {
                observers.values().forEach(observer -> observer.notAsked(ip));
            } else {
                controls.getOrDefault(target, Optional.empty())
                        .ifPresent(own -> segment.askWho(target.link.now(), own));
            }
        }
    }

    private void next() {
        asked = Stream.concat(
                        observers.values().stream().flatMap(observer -> observer.asked().stream()), silence.awaited())
                .collect(Collectors.toUnmodifiableSet());
        observers.values().stream()
                .flatMapToLong(observer -> observer.nextTickNanos().stream())
                .forEach(at -> tick.within(Duration.ofNanos(Math.max(0, at - loop.now()))));
    }

    private void review() {
        if (segment.followsLog()) {
            judge();
        }
        if (!links.isEmpty() || !alarms.isEmpty()) {
            review.within(REVIEW);
        }
    }

    private void judge() {
        Map<String, Claimant> now = new HashMap<>();
        observers.values().stream()
                .flatMap(observer -> observer.doubtful().stream())
                .forEach(seen -> intruder(seen).ifPresent(claimant -> now.putIfAbsent(seen.vip(), claimant)));
        now.forEach(this::alarm);
        for (String vip : Set.copyOf(alarms.keySet())) {
            if (!now.containsKey(vip)) {
                alarms.remove(vip);
                LOG.atInfo()
                        .addKeyValue("vip", vip)
                        .log("address conflict resolved: only the holder answers for the VIP");
                segment.tellLeader(vip, Optional.empty());
            }
        }
    }

    private void alarm(String vip, Claimant claimant) {
        Raised before = alarms.get(vip);
        boolean same = before != null && before.claimant.equals(claimant);
        if (before != null && same && loop.now() - before.toldNanos < SegmentMonitor.TELL_AGAIN.toNanos()) {
            return;
        }
        alarms.put(vip, new Raised(claimant, loop.now()));
        if (!same) {
            LOG.atWarn()
                    .addKeyValue("vip", vip)
                    .addKeyValue("address", IpText.of(claimant.address()))
                    .addKeyValue("mac", new MacAddress(claimant.mac()))
                    .log("a machine other than the holder answers for the VIP");
            segment.noticed(ConflictKind.SEEN_BY_WITNESS);
        }
        segment.tellLeader(vip, Optional.of(claimant));
    }

    /** A machine that answered, and is neither the holder at the time of the request nor the present one. */
    private Optional<Claimant> intruder(Sighting seen) {
        if (seen.holder().isEmpty() || !segment.hasLog()) {
            return Optional.empty();
        }
        boolean twice = seen.askedNanos() - seen.sinceNanos() > 0;
        return seen.macs().stream()
                .filter(mac -> !seen.holder().contains(mac)
                        && !segment.holderOf(seen.vip()).contains(mac))
                .filter(mac -> twice || known.whose(mac) == KnownMacs.Whose.STRANGER)
                .min(Comparator.comparingLong(MacAddress::bits))
                .map(mac -> new Claimant(seen.address(), mac.bits(), ConflictKind.SEEN_BY_WITNESS));
    }
}
