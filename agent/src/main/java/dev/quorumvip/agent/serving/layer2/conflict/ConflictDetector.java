package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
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

        /** Sends a probe. */
        void ask(Link link, NeighbourPacket question);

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
    private final HoldWatch watch = new HoldWatch();
    private final Alarm begin;
    private final Alarm tick;
    private final Alarm tellAgain;
    private KnownMacs known = new KnownMacs(Set.of(), Set.of());
    private boolean knowsMembers;
    private Map<InetAddress, String> vipOf = Map.of();
    private List<AssignedVip> wanted = List.of();
    private List<AssignedVip> bindable = List.of();
    private Set<InetAddress> askedFor = Set.of();

    /** A VIP that is being probed before it is bound for the first time. */
    private record Attempt(AssignedVip vip, List<LiveLink> links, ClaimProbe probe) {}

    ConflictDetector(AgentLoop loop, RandomGenerator random, Surroundings surroundings) {
        this.loop = loop;
        this.random = random;
        this.surroundings = surroundings;
        this.begin = new Alarm(loop, this::goOn);
        this.tick = new Alarm(loop, this::tick);
        this.tellAgain = new Alarm(loop, this::tellAgain);
    }

    /**
     * Sets the hardware addresses of this node and of the other members. Before this is called, no machine counts as a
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
        sift();
    }

    /** From now on, this node holds exactly these VIPs. */
    void holds(Collection<HeldVip> held) {
        Map<InetAddress, String> now = new HashMap<>();
        held.forEach(h -> h.ips().forEach(ip -> now.put(ip, h.vip().vip())));
        act(watch.holds(now.keySet()));
        vipOf = now;
        for (HeldVip each : held) {
            done.getOrDefault(each.vip().grant(), Optional.empty()).ifPresent(claim -> {
                // The VIP was bound in spite of the conflict, as its definition says. From now on the conflict is
                // treated like one that begins later.
                done.put(each.vip().grant(), Optional.empty());
                act(watch.heard(claim, known, loop.now()));
            });
        }
    }

    /** The held addresses, whose ARP and neighbour discovery frames this class needs. A set that was returned never changes. */
    Set<InetAddress> held() {
        return vipOf.keySet();
    }

    /** The same for the addresses that are being probed before a first claim. */
    Set<InetAddress> askedFor() {
        return askedFor;
    }

    /** Another machine has sent an ARP or neighbour discovery message. */
    void heard(NeighbourMessage message) {
        if (!knowsMembers) {
            return;
        }
        if (message instanceof NeighbourClaim claim) {
            act(watch.heard(claim, known, loop.now()));
        }
        if (!attempts.isEmpty()) {
            attempts.values().forEach(attempt -> attempt.probe.heard(message, known));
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
                    ClaimProbe probe = probeOf(vip, together, here.getOrDefault(vip.vip(), List.of()));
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
    private ClaimProbe probeOf(AssignedVip vip, long seed, List<StrayAddress> here) {
        List<InetAddress> ips = vip.addresses().stream().map(VipAddress::ip).toList();
        ClaimProbe probe = new ClaimProbe(ips, here.isEmpty(), new SplittableRandom(seed), loop.now());
        here.stream()
                .filter(StrayAddress::answered)
                .findFirst()
                .ifPresent(
                        stray -> probe.isHere(stray.address().ip(), stray.link().mac()));
        return probe;
    }

    private void sift() {
        askedFor = attempts.values().stream()
                .flatMap(attempt -> attempt.vip.addresses().stream())
                .map(VipAddress::ip)
                .collect(Collectors.toUnmodifiableSet());
        bindable = attempts.isEmpty() && notInLogSince.isEmpty()
                ? wanted
                : wanted.stream()
                        .filter(vip -> !attempts.containsKey(vip.grant()) && !notInLogSince.containsKey(vip.grant()))
                        .toList();
    }

    private void tick() {
        long now = loop.now();
        for (Attempt attempt : attempts.values()) {
            List<InetAddress> due = attempt.probe.tick(now);
            for (int i = 0; i < due.size(); i++) {
                Link link = attempt.links.get(i).now();
                surroundings.ask(link, NeighbourPacket.probe(link.mac(), due.get(i)));
            }
        }
        conclude();
        act(watch.tick(now));
        attempts.values().stream()
                .flatMapToLong(a -> a.probe.nextTickNanos().stream())
                .min()
                .ifPresent(this::tickAt);
        watch.nextTickNanos().ifPresent(this::tickAt);
    }

    private void tickAt(long nanos) {
        tick.within(Duration.ofNanos(Math.max(0, nanos - loop.now())));
    }

    private void conclude() {
        List<Attempt> ended = attempts.values().stream()
                .filter(attempt -> attempt.probe.result().isPresent())
                .toList();
        if (ended.isEmpty()) {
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
            stranger.ifPresent(claim -> met(attempt.vip, claim));
            if (stranger.isPresent() && attempt.vip.probe().equals(Optional.of(ConflictPolicy.REFUSE))) {
                refused.add(attempt.vip);
            }
        }
        refused.forEach(surroundings::refuse);
        sift();
        surroundings.cleared();
    }

    private void met(AssignedVip vip, NeighbourClaim claim) {
        KnownMacs.Whose whose = known.whose(claim.mac());
        LOG.atWarn()
                .addKeyValue("vip", vip.vip())
                .addKeyValue("address", IpText.of(claim.address()))
                .addKeyValue("mac", claim.mac())
                .log(
                        switch (whose) {
                            case OWN -> "this node has the VIP's address already, and not by assignment";
                            case MEMBER -> "another member has the VIP's address already, and not by assignment";
                            case STRANGER -> "a machine that is no member has the VIP's address already";
                        });
        surroundings.noticed(ConflictKind.BEFORE_CLAIM);
        if (whose == KnownMacs.Whose.OWN) {
            return; // the leader is told of those by StrayWatch, for as long as they are there
        }
        surroundings.tellLeader(
                vip.vip(), Optional.of(new Claimant(claim.address(), claim.mac().bits(), ConflictKind.BEFORE_CLAIM)));
    }

    private void act(List<HoldEffect> effects) {
        for (HoldEffect effect : effects) {
            switch (effect) {
                case HoldEffect.AnnounceAnew(InetAddress ip) -> surroundings.announceAnew(ip);
                case HoldEffect.Defend(InetAddress ip) -> surroundings.defend(ip);
                case HoldEffect.ConflictBegan(AddressConflict conflict) -> {
                    surroundings.noticed(ConflictKind.WHILE_HELD);
                    log(
                            LOG.atWarn(),
                            conflict,
                            "a machine that is no member claims an address that this node holds: defending it");
                    tell(conflict);
                    tellAgain.within(SegmentMonitor.TELL_AGAIN);
                    watch.nextTickNanos().ifPresent(this::tickAt);
                }
                case HoldEffect.ConflictGoesOn(AddressConflict conflict) ->
                    log(
                            LOG.atWarn(),
                            conflict,
                            "a machine that is no member still claims an address that this node holds");
                case HoldEffect.ConflictOver(AddressConflict conflict) -> {
                    log(LOG.atInfo(), conflict, "address conflict is over");
                    tell(conflict, Optional.empty());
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
        List<AddressConflict> conflicts = watch.conflicts();
        if (!conflicts.isEmpty()) {
            conflicts.forEach(this::tell);
            tellAgain.within(SegmentMonitor.TELL_AGAIN);
        }
    }

    private void tell(AddressConflict conflict) {
        tell(
                conflict,
                Optional.of(new Claimant(conflict.address(), conflict.mac().bits(), ConflictKind.WHILE_HELD)));
    }

    private void tell(AddressConflict conflict, Optional<Claimant> claimant) {
        String vip = vipOf.get(conflict.address());
        if (vip != null) {
            surroundings.tellLeader(vip, claimant);
        }
    }
}
