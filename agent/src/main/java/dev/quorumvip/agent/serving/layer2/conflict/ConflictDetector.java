package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import dev.quorumvip.agent.serving.layer2.conflict.HoldWatch.HoldEffect;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Runs on the holder. It probes a VIP's addresses before they are bound for the first time, and defends those that this
 * node holds.
 *
 * <ul>
 *   <li>If a VIP was assigned that no node has had yet, its addresses are probed, and it is bound if no machine
 *       answers. Before that, this node's replica has to contain the assignment: otherwise a member that has just
 *       joined would count as a stranger.
 *   <li>If another machine answers, or this one already has an address, the leader is told. Then the VIP's
 *       {@code conflictPolicy} decides whether it is given back or bound.
 *   <li>Addresses that are added to a VIP in service are left to {@link AddedAddresses}.
 *   <li>If another machine claims an address that this node holds, the VIP is announced again. If that machine is not
 *       in the cluster, the leader is told.
 * </ul>
 *
 * <p>Call it only on the loop's thread.
 */
final class ConflictDetector {
    private static final Logger LOG = LoggerFactory.getLogger(ConflictDetector.class);

    /**
     * An assignment may arrive from the leader before the log does. If the log does not follow within this time, this
     * node goes on without it.
     */
    private static final Duration LOG_FOLLOWS = Duration.ofSeconds(1);

    /** The rest of the agent, as this class needs it. */
    interface Surroundings {
        /**
         * Whether this node's replica contains the entry that assigned the VIP, and so knows all members of that time.
         */
        boolean hasInLog(AssignedVip vip);

        /**
         * The interfaces on which the VIPs would be bound, one for each address in order. VIPs that could be bound
         * nowhere are missing.
         */
        Map<GrantNumber, List<LiveLink>> interfacesFor(Collection<AssignedVip> vips);

        /** The VIPs' addresses that are already on this machine, and not because of an assignment. */
        List<StrayAddress> strays(Collection<AssignedVip> vips);

        /** Sends a probe. Returns false if the frame limit does not allow it now. */
        boolean ask(Link link, NeighbourPacket question);

        /** Sends a burst of announcements now. */
        void announceAnew(InetAddress ip);

        /** Sends a single announcement now. */
        void defend(InetAddress ip);

        /** More VIPs may be bound than before. */
        void cleared();

        /** Another machine has an address of the VIP, and by its definition the VIP must not be bound then. */
        void refuse(AssignedVip vip);

        /** Tells the leader which other machine has an address of the VIP; empty when the conflict is over. */
        void tellLeader(String vip, Optional<Claimant> claimant);

        /** A conflict was found. Its kind is for the metrics. */
        void noticed(ConflictKind kind);
    }

    private final AgentLoop loop;
    private final RandomGenerator random;
    private final Surroundings surroundings;
    private final Map<GrantNumber, Attempt> attempts = new TreeMap<>();
    private final Map<GrantNumber, Optional<NeighbourClaim>> done = new HashMap<>();
    private final Map<GrantNumber, Long> notInLogSince = new HashMap<>();
    private final Map<Zone, HoldWatch> watches = new HashMap<>();
    private final AddedAddresses added;
    private final Alarm begin;
    private final Alarm tick;
    private final Alarm tellAgain;
    private KnownMacs known = new KnownMacs(Set.of(), Set.of());
    private boolean knowsMembers;
    private Map<Zone, Map<InetAddress, String>> vipOf = Map.of();
    private Set<InetAddress> held = Set.of();
    private List<AssignedVip> wanted = List.of();
    private List<AssignedVip> bindable = List.of();
    private Set<InetAddress> askedFor = Set.of();

    /** A VIP that is being probed before it is bound for the first time. */
    private record Attempt(AssignedVip vip, List<LiveLink> links, ClaimProbe probe) {
        LiveLink linkOf(InetAddress ip) {
            return links.get(vip.ips().indexOf(ip));
        }
    }

    ConflictDetector(AgentLoop loop, RandomGenerator random, Surroundings surroundings) {
        this.loop = loop;
        this.random = random;
        this.surroundings = surroundings;
        this.added = new AddedAddresses(random, surroundings, this::met);
        this.begin = new Alarm(loop, this::goOn);
        this.tick = new Alarm(loop, this::tick);
        this.tellAgain = new Alarm(loop, this::tellAgain);
    }

    /**
     * Sets the MAC addresses of this node and of the other members. Before this is called, no machine counts as a
     * stranger.
     */
    void knows(KnownMacs now) {
        known = now;
        knowsMembers = true;
    }

    /** The VIPs that may be bound now. The others are probed first. The same list object is not read twice. */
    List<AssignedVip> bindable(List<AssignedVip> now) {
        if (now != wanted) {
            wanted = now;
            added.want(now, loop.now());
            added.nextTickNanos().ifPresent(this::tickAt);
            begin();
        }
        return bindable;
    }

    /** This node's replica has applied new entries. */
    void logMoved() {
        if (!notInLogSince.isEmpty()) {
            goOn();
        }
    }

    private void goOn() {
        List<AssignedVip> before = bindable;
        begin();
        if (!bindable.equals(before)) {
            surroundings.cleared();
        }
    }

    /** The session has ended, and all its grants with it. */
    void clear() {
        wanted = List.of();
        notInLogSince.clear();
        attempts.clear();
        done.clear();
        added.want(wanted, loop.now());
        sift();
    }

    List<Diagnostic> notAdded() {
        return added.notAdded();
    }

    /** Added addresses could not be bound. They are left out, and tried again later. */
    void notBound(GrantNumber grant, List<InetAddress> ips) {
        added.notBound(grant, ips, loop.now());
        added.nextTickNanos().ifPresent(this::tickAt);
        sift();
    }

    /** From now on, this node holds exactly these VIPs. */
    void holds(Collection<HeldVip> vips) {
        Map<Zone, Map<InetAddress, String>> now = new HashMap<>();
        Set<InetAddress> ips = new HashSet<>();
        for (HeldVip each : vips) {
            ips.addAll(each.ips());
            each.ips()
                    .forEach(ip -> now.computeIfAbsent(zoneOf(each, ip), zone -> new HashMap<>())
                            .put(ip, each.vip().vip()));
        }
        now.keySet().forEach(zone -> watches.computeIfAbsent(zone, first -> new HoldWatch()));
        watches.forEach((zone, watch) ->
                act(zone, watch.holds(now.getOrDefault(zone, Map.of()).keySet())));
        watches.keySet().retainAll(now.keySet());
        vipOf = now;
        held = ips;
        for (HeldVip each : vips) {
            // A conflict in spite of which an address was bound is from now on treated like one that begins later.
            GrantNumber grant = each.vip().grant();
            done.getOrDefault(grant, Optional.empty())
                    .filter(claim -> each.ips().contains(claim.address()))
                    .ifPresent(claim -> {
                        done.put(grant, Optional.empty());
                        defend(zoneOf(each, claim.address()), claim);
                    });
            each.ips().forEach(ip -> added.takeConflict(grant, ip).ifPresent(claim -> defend(zoneOf(each, ip), claim)));
        }
    }

    private static Zone zoneOf(HeldVip vip, InetAddress ip) {
        return Zone.of(ip, vip.linkOf(ip).index());
    }

    private void defend(Zone zone, NeighbourClaim claim) {
        HoldWatch watch = watches.get(zone);
        if (watch != null) {
            act(zone, watch.heard(claim, known, loop.now()));
        }
    }

    /** The held addresses, whose ARP and neighbour discovery frames this class needs. A set that was returned never changes. */
    Set<InetAddress> held() {
        return held;
    }

    /** The same for the addresses that are being probed before a first claim. */
    Set<InetAddress> askedFor() {
        return askedFor;
    }

    /** Another machine has sent an ARP or neighbour discovery message. */
    void heard(int interfaceIndex, NeighbourMessage message) {
        if (!knowsMembers) {
            return;
        }
        if (message instanceof NeighbourClaim claim) {
            defend(Zone.of(claim.address(), interfaceIndex), claim);
        }
        if (askedFor.contains(message.address())) {
            attempts.values().stream()
                    .filter(attempt -> attempt.vip.ips().contains(message.address())
                            && Zone.concerns(message, interfaceIndex, attempt.linkOf(message.address())))
                    .forEach(attempt -> attempt.probe.heard(message, known));
            added.heard(interfaceIndex, message, known);
            conclude();
        }
    }

    private void begin() {
        Set<GrantNumber> grants = wanted.stream().map(AssignedVip::grant).collect(Collectors.toSet());
        attempts.keySet().retainAll(grants);
        done.keySet().retainAll(grants);
        notInLogSince.keySet().retainAll(grants);
        List<AssignedVip> first = wanted.stream()
                .filter(vip -> vip.probe().isPresent())
                .filter(vip -> !done.containsKey(vip.grant()) && !attempts.containsKey(vip.grant()))
                .filter(this::mayBegin)
                .map(vip -> vip.added().isEmpty()
                        ? vip
                        : vip.only(ip -> !vip.added().contains(ip)))
                .toList();
        if (!notInLogSince.isEmpty()) {
            begin.within(LOG_FOLLOWS);
        }
        if (!first.isEmpty()) {
            Map<GrantNumber, List<LiveLink>> links = surroundings.interfacesFor(first);
            // VIPs that are assigned together are probed at the same times, so that they are bound together.
            long together = random.nextLong();
            Map<String, List<StrayAddress>> here =
                    surroundings.strays(first).stream().collect(Collectors.groupingBy(StrayAddress::vip));
            for (AssignedVip vip : first) {
                List<LiveLink> places = links.get(vip.grant());
                if (places == null) {
                    // The VIP cannot be bound now. The next step finds and reports that, too.
                    done.put(vip.grant(), Optional.empty());
                } else {
                    ClaimProbe probe =
                            probeOf(vip.ips(), together, here.getOrDefault(vip.vip(), List.of()), loop.now());
                    attempts.put(vip.grant(), new Attempt(vip, places, probe));
                }
            }
            tick.within(Duration.ZERO);
        }
        sift();
    }

    private boolean mayBegin(AssignedVip vip) {
        long now = loop.now();
        boolean waited = now - notInLogSince.getOrDefault(vip.grant(), now) >= LOG_FOLLOWS.toNanos();
        if (waited || surroundings.hasInLog(vip)) {
            notInLogSince.remove(vip.grant());
            return true;
        }
        notInLogSince.putIfAbsent(vip.grant(), now);
        return false;
    }

    /**
     * @param here the VIP's addresses that are already on this machine. If they are on another interface than the
     *     VIP's, it is no conflict that other members have them too and answer: kube-proxy (mode ipvs) and direct
     *     server return put them on every node
     */
    static ClaimProbe probeOf(List<InetAddress> ips, long seed, List<StrayAddress> here, long now) {
        ClaimProbe probe = new ClaimProbe(ips, here.isEmpty(), new SplittableRandom(seed), now);
        here.stream()
                .filter(StrayAddress::answered)
                .findFirst()
                .ifPresent(
                        stray -> probe.isHere(stray.address().ip(), stray.link().mac()));
        return probe;
    }

    private void sift() {
        askedFor = Stream.concat(
                        attempts.values().stream().flatMap(attempt -> attempt.vip.ips().stream()), added.askedFor())
                .collect(Collectors.toUnmodifiableSet());
        bindable = added.bindable(
                attempts.isEmpty() && notInLogSince.isEmpty()
                        ? wanted
                        : wanted.stream()
                                .filter(vip ->
                                        !attempts.containsKey(vip.grant()) && !notInLogSince.containsKey(vip.grant()))
                                .toList());
    }

    private void tick() {
        long now = loop.now();
        for (Attempt attempt : attempts.values()) {
            attempt.probe.tick(now, ip -> {
                Link link = attempt.linkOf(ip).now();
                return surroundings.ask(link, NeighbourPacket.probe(link.mac(), ip));
            });
        }
        added.tick(now);
        conclude();
        watches.forEach((zone, watch) -> act(zone, watch.tick(now)));
        attempts.values().stream()
                .flatMapToLong(a -> a.probe.nextTickNanos().stream())
                .min()
                .ifPresent(this::tickAt);
        tickForWatches();
    }

    private void tickForWatches() {
        watches.values().forEach(watch -> watch.nextTickNanos().ifPresent(this::tickAt));
    }

    private void tickAt(long nanos) {
        tick.within(Duration.ofNanos(Math.max(0, nanos - loop.now())));
    }

    private void conclude() {
        boolean moreAdded = added.conclude(loop.now());
        added.nextTickNanos().ifPresent(this::tickAt);
        List<Attempt> ended = attempts.values().stream()
                .filter(attempt -> attempt.probe.result().isPresent())
                .toList();
        if (ended.isEmpty() && !moreAdded) {
            return;
        }
        List<AssignedVip> refused = new ArrayList<>();
        for (Attempt attempt : ended) {
            attempts.remove(attempt.vip.grant());
            Optional<NeighbourClaim> stranger = switch (attempt.probe.result().orElseThrow()) {
                case ClaimProbe.Result.Clear clear -> Optional.empty();
                case ClaimProbe.Result.Conflict(InetAddress ip, MacAddress mac) ->
                    Optional.of(new NeighbourClaim(ip, mac, NeighbourClaim.Kind.ANSWER));
            };
            done.put(attempt.vip.grant(), stranger);
            stranger.ifPresent(claim -> met(new AddedAddresses.Found(attempt.vip, claim, false)));
            if (stranger.isPresent() && attempt.vip.probe().equals(Optional.of(ConflictPolicy.REFUSE))) {
                refused.add(attempt.vip);
            }
        }
        refused.forEach(surroundings::refuse);
        sift();
        surroundings.cleared();
    }

    private void met(AddedAddresses.Found found) {
        NeighbourClaim claim = found.claim();
        KnownMacs.Whose whose = known.whose(claim.mac());
        if (!found.repeated()) {
            warn(found.vip(), claim, whose);
            surroundings.noticed(ConflictKind.BEFORE_CLAIM);
        }
        // StrayWatch tells the leader of this node's own addresses, for as long as they are there.
        if (whose != KnownMacs.Whose.OWN) {
            surroundings.tellLeader(
                    found.vip().vip(),
                    Optional.of(new Claimant(claim.address(), claim.mac().bits(), ConflictKind.BEFORE_CLAIM)));
        }
    }

    private static void warn(AssignedVip vip, NeighbourClaim claim, KnownMacs.Whose whose) {
        LOG.atWarn()
                .addKeyValue("vip", vip.vip())
                .addKeyValue("address", IpText.of(claim.address()))
                .addKeyValue("mac", claim.mac())
                .log(
                        switch (whose) {
                            case OWN -> "this node already has the VIP's address, but was not assigned the VIP";
                            case MEMBER -> "another member already has the VIP's address, but was not assigned the VIP";
                            case STRANGER -> "a host outside the cluster already has the VIP's address";
                        });
    }

    private void act(Zone zone, List<HoldEffect> effects) {
        for (HoldEffect effect : effects) {
            switch (effect) {
                case HoldEffect.AnnounceAnew(InetAddress ip) -> surroundings.announceAnew(ip);
                case HoldEffect.Defend(InetAddress ip) -> surroundings.defend(ip);
                case HoldEffect.ConflictBegan(AddressConflict conflict) -> {
                    surroundings.noticed(ConflictKind.WHILE_HELD);
                    log(
                            LOG.atWarn(),
                            conflict,
                            "a host outside the cluster claims an address that this node holds: defending the address");
                    tell(zone, conflict);
                    tellAgain.within(SegmentMonitor.TELL_AGAIN);
                    tickForWatches();
                }
                case HoldEffect.ConflictGoesOn(AddressConflict conflict) ->
                    log(
                            LOG.atWarn(),
                            conflict,
                            "a host outside the cluster still claims an address that this node holds");
                case HoldEffect.ConflictOver(AddressConflict conflict) -> {
                    log(LOG.atInfo(), conflict, "address conflict resolved");
                    tell(zone, conflict, Optional.empty());
                }
            }
        }
    }

    private static void log(LoggingEventBuilder line, AddressConflict conflict, String what) {
        line.addKeyValue("address", IpText.of(conflict.address()))
                .addKeyValue("mac", conflict.mac())
                .addKeyValue("claims", conflict.count())
                .log(what);
    }

    private void tellAgain() {
        watches.forEach((zone, watch) -> watch.conflicts().forEach(conflict -> {
            tell(zone, conflict);
            tellAgain.within(SegmentMonitor.TELL_AGAIN);
        }));
    }

    private void tell(Zone zone, AddressConflict conflict) {
        tell(
                zone,
                conflict,
                Optional.of(new Claimant(conflict.address(), conflict.mac().bits(), ConflictKind.WHILE_HELD)));
    }

    private void tell(Zone zone, AddressConflict conflict, Optional<Claimant> claimant) {
        String vip = vipOf.getOrDefault(zone, Map.of()).get(conflict.address());
        if (vip != null) {
            surroundings.tellLeader(vip, claimant);
        }
    }
}
