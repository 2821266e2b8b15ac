package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.serving.holder.StrayAddresses.Sought;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.Interest;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import dev.quorumvip.agent.serving.layer2.reach.ReachMonitor;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the ARP and neighbour discovery messages of other machines about the cluster's addresses, passes them to {@link
 * ConflictDetector}, {@link ObserverMonitor} and {@link ReachMonitor}, and does what these decide.
 *
 * <p>Call it on the loop's thread. Only {@link #listensFor} can be called on any thread: it reads sets that are
 * replaced and never changed.
 */
public final class SegmentMonitor implements ConflictDetector.Surroundings, ReachMonitor.Surroundings {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentMonitor.class);

    /** How often reports of conflicts are repeated, so that the leader does not forget them. */
    static final Duration TELL_AGAIN = Duration.ofSeconds(10);

    /** How often the end of a conflict is reported again, until the log has it. */
    private static final Duration END_AGAIN = Duration.ofSeconds(1);

    /** How long to wait for more entries before the VIPs to watch are chosen again. */
    private static final Duration SETTLE_DOWN = Duration.ofSeconds(1);

    /**
     * Up to this number, interfaces without VIPs are reported too. The first ones are the machine's own; later ones
     * mostly belong to containers.
     */
    private static final int ENOUGH_MACS = 32;

    /** Limits what the log and each snapshot have to store for each member. */
    private static final int MOST_MACS = 256;

    /**
     * How long to wait for more changes before new MAC addresses are reported, because a machine that starts a
     * container creates several interfaces.
     */
    private static final Duration TELL_WITHIN = Duration.ofMillis(50);

    /**
     * How long MAC addresses are still reported after they have gone, because others may judge a frame some
     * seconds after they got it.
     */
    private static final Duration TAKE_BACK_WITHIN = Duration.ofMinutes(1);

    private static final Duration LINK_LOCAL_KEPT = Duration.ofSeconds(30);

    /** The rest of the agent, as this class needs it. */
    public interface Owner {
        /** More VIPs may be bound than before. */
        void bringInLine();

        /** Announcements are due. */
        void announce();

        /** The MAC addresses that this node reports to the others have changed. */
        void describe();

        boolean mayHold();

        /** Whether this node's copy of the log is up to date, so that it knows who has the VIPs. */
        boolean followsLog();

        void refuse(AssignedVip vip);

        /** Sets the addresses that this machine must not serve without a grant. */
        void block(Set<InetAddress> ips);

        /** Tells the leader which other machine has an address of the VIP; empty when the conflict is over. */
        void tellLeader(String vip, Optional<Claimant> claimant);

        /** Tells the voters where addresses of VIPs are that no agent has added. The status shows it. */
        void tellVoters(List<Stray> strays);

        /** Tells the leader whether an address of a VIP that another node holds is answered. */
        void tellAnswer(Message.Sighted sighted);

        /** Tells the voters which segments this node reaches. */
        void tellSegments(List<SegmentReach> segments);

        /** A conflict was found. Its kind is for the metrics. */
        void noticed(ConflictKind kind);
    }

    private final NodeId self;
    private final AgentLoop loop;
    private final AddressTable addresses;
    private final LinkTable linkTable;
    private final Announcer announcer;
    private final AddressKeeper keeper;
    private final Owner owner;
    private final ConflictDetector conflicts;
    private final ObserverMonitor witness;
    private final StrayWatch strays;
    private final ReachMonitor reach;
    private final Alarm retarget;
    private final Alarm tell;
    private final Alarm takeBack;
    private final Alarm endAgain;
    private final Map<Integer, LinkLocal> linkLocals = new HashMap<>();
    /** VIPs whose conflict is over, as this node has told the leader. */
    private final Set<String> ended = new HashSet<>();

    private volatile Set<InetAddress> held = Set.of();
    private volatile Set<InetAddress> askedFor = Set.of();
    private volatile Set<InetAddress> witnessed = Set.of();
    private volatile Set<InetAddress> called = Set.of();
    private KnownMacs known = new KnownMacs(Set.of(), Set.of());
    private Interest filter = Interest.NONE;
    private ClusterState state = ClusterState.unfounded();

    /** On a spare, which has no {@link #state}, the copy from the leader. */
    private ClusterState newest = ClusterState.unfounded();

    private @Nullable Set<MacAddress> members;
    private List<Link> links = List.of();
    private Set<MacAddress> told;
    private Collection<VipDefinition> definitions = List.of();

    private record LinkLocal(Optional<Inet6Address> ip, long askedNanos) {}

    public SegmentMonitor(
            NodeId self,
            AgentLoop loop,
            AddressTable addresses,
            LinkTable links,
            Announcer announcer,
            AddressKeeper keeper,
            Owner owner) {
        this.self = self;
        this.loop = loop;
        this.addresses = addresses;
        this.linkTable = links;
        this.announcer = announcer;
        this.keeper = keeper;
        this.owner = owner;
        this.conflicts = new ConflictDetector(loop, new SplittableRandom(self.value()), this);
        this.witness = new ObserverMonitor(loop, this);
        this.strays = new StrayWatch(loop, keeper.strays(), addresses, this);
        this.reach = new ReachMonitor(loop, addresses, links, keeper, this);
        this.retarget = new Alarm(loop, this::retarget);
        this.tell = new Alarm(loop, this::tellOthers);
        this.takeBack = new Alarm(loop, () -> tell(chooseMacs()));
        this.endAgain = new Alarm(loop, this::tellEndAgain);
        readLinks();
        this.told = chooseMacs();
        announcer.listenFor(filter);
    }

    /** The MAC addresses that this node reports to the others. */
    public List<MacAddress> ownMacs() {
        return List.copyOf(told);
    }

    /** Begins to find out whether this node reaches the segments of VIPs. Later calls do nothing. */
    public void watchReach(InetAddress clusterAddress) {
        reach.start(clusterAddress);
    }

    /** Interfaces have changed. */
    public void interfacesChanged() {
        readLinks();
        know();
        reach.interfacesChanged();
        List<Link> ofHeld =
                keeper.held().stream().flatMap(held -> held.links().stream()).toList();
        tell.within(told.containsAll(macs(ofHeld)) ? TELL_WITHIN : Duration.ZERO);
        retarget.within(SETTLE_DOWN);
    }

    /** Sets the definitions of the VIPs that this node may hold. */
    public void defined(Collection<VipDefinition> known) {
        definitions = known;
        tell.within(TELL_WITHIN);
    }

    /** An interface or an address has changed. */
    public void observe(NetworkEvent event) {
        strays.observe(event);
    }

    /** Sets the definitions of all VIPs. */
    public void learn(Map<String, VipDefinition> all) {
        strays.learn(all);
        reach.defined(all.values().stream().filter(VipDefinition::isLayer2).toList());
    }

    /** Sets the cluster's state, from this node's replica or from the leader. */
    public void learnClaims(ClusterState known) {
        strays.claimed(() -> ClaimedAddresses.of(known, self));
        newest = known;
        if (!state.founded()) {
            retarget.within(SETTLE_DOWN);
        }
    }

    void block(Set<InetAddress> ips) {
        owner.block(ips);
    }

    /** A new session has begun. */
    public void sessionOpened() {
        strays.sessionOpened();
    }

    /** This node's replica has applied new entries. */
    public void observe(ClusterState now) {
        if (!now.founded()) {
            if (state.founded()) {
                // This node has stopped being a voter. From here on it does not know who has the VIPs.
                state = now;
                retarget.within(SETTLE_DOWN);
            }
            return;
        }
        boolean otherMembers = now.members() != state.members();
        boolean otherVips = now.vips() != state.vips();
        boolean otherVoters = !now.voters().equals(state.voters());
        state = now;
        if (otherVips) {
            conflicts.logMoved();
        }
        if (otherMembers || otherVips || otherVoters) {
            retarget.within(SETTLE_DOWN);
        }
    }

    /** Learns the MAC addresses of the other members. */
    public void membersAre(Collection<Member> all) {
        members = all.stream()
                .filter(member -> !member.id().equals(self))
                .flatMap(member -> member.macs().stream())
                .collect(Collectors.toSet());
        know();
    }

    /** The VIPs that may be bound now. The others are probed first. */
    public List<AssignedVip> bindable(List<AssignedVip> wanted) {
        List<AssignedVip> bindable = conflicts.bindable(wanted);
        listen();
        return bindable;
    }

    /** From now on, this node holds exactly these VIPs. */
    public void holds(Collection<HeldVip> held) {
        conflicts.holds(held);
        listen();
    }

    /** Addresses that were added to a held VIP could not be bound. */
    public void notBound(GrantNumber grant, List<InetAddress> ips) {
        conflicts.notBound(grant, ips);
    }

    /** The new addresses of held VIPs that are not served yet. */
    public List<Diagnostic> notAdded() {
        return conflicts.notAdded();
    }

    /** The session has ended. */
    public void clear() {
        conflicts.clear();
        listen();
    }

    /** Whether messages about {@code ip} concern this node. Any thread may call it. */
    public boolean listensFor(InetAddress ip) {
        return held.contains(ip) || askedFor.contains(ip) || witnessed.contains(ip) || called.contains(ip);
    }

    /** Another machine has sent an ARP or neighbour discovery message. */
    public void heard(int interfaceIndex, NeighbourMessage message) {
        KnownMacs.Whose sender = known.whose(message.mac());
        if (sender != KnownMacs.Whose.OWN) {
            reach.heard(interfaceIndex, message, sender == KnownMacs.Whose.MEMBER);
        }
        conflicts.heard(interfaceIndex, message);
        if (message instanceof NeighbourClaim claim) {
            witness.heard(interfaceIndex, claim);
        }
    }

    /** Which machines have answered for an address of a VIP that another node holds, as seen from this node. */
    public Optional<Sighting> sighting(String vip, InetAddress address) {
        return witness.sighting(vip, address);
    }

    @Override
    public boolean hasInLog(AssignedVip vip) {
        return state.vip(vip.vip())
                .flatMap(Vip::assignment)
                .filter(assignment -> assignment.grant().compareTo(vip.grant()) >= 0)
                .isPresent();
    }

    @Override
    public Map<GrantNumber, List<LiveLink>> interfacesFor(Collection<AssignedVip> vips) {
        return keeper.interfacesFor(vips);
    }

    @Override
    public List<StrayAddress> strays(Collection<AssignedVip> vips) {
        try {
            return keeper.strays().of(vips.stream().map(Sought::of).toList());
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list addresses to look for stray VIPs");
            return List.of();
        }
    }

    void tellVoters(List<Stray> places) {
        owner.tellVoters(places);
    }

    /** Whether the log has a conflict in which this node wrongly has an address of the VIP. */
    boolean isAccused(String vip) {
        return state.vip(vip)
                .flatMap(Vip::conflict)
                .filter(conflict -> told.contains(conflict.mac()))
                .isPresent();
    }

    @Override
    public boolean ask(Link link, NeighbourPacket question) {
        listen(); // the answer may be here before anything else happens
        return announcer.ask(link, question);
    }

    @Override
    public void showPresence(Link link, NeighbourPacket presence) {
        listen();
        announcer.showPresence(link, presence);
    }

    @Override
    public void tellSegments(List<SegmentReach> segments) {
        owner.tellSegments(segments);
    }

    /** Call {@link #listen} before. */
    @Override
    public boolean askWho(Link link, InetAddress ip) {
        Optional<Inet6Address> from = ip instanceof Inet6Address ? linkLocalOf(link) : Optional.empty();
        return announcer.ask(link, NeighbourPacket.question(link.mac(), from, ip));
    }

    /** The MAC addresses of the VIP's holder, as they are in the log now. */
    Set<MacAddress> holderOf(String vip) {
        return holder(vip).map(member -> Set.copyOf(member.macs())).orElse(Set.of());
    }

    private Optional<Member> holder(String vip) {
        return observed().vip(vip).flatMap(Vip::holder).flatMap(observed()::member);
    }

    /** A copy in which this node still votes is outdated. */
    private ClusterState observed() {
        return state.founded() || newest.isVoter(self) ? state : newest;
    }

    ControlQuery controlQuery(ObserverMonitor.Target target) {
        int link = target.link().now().index();
        InetAddress ip = target.watched().address();
        if (reach.watches(link)) {
            return ControlQuery.besidePresence(
                    ip, reach.answering(link, target.watched().holder()));
        }
        return holder(target.watched().vip())
                .map(holder -> ControlQuery.of(ip, holder, () -> isOnLink(link, ip)))
                .orElse(new ControlQuery.Impossible());
    }

    private boolean isOnLink(int link, InetAddress ip) {
        try {
            return addresses.list(address -> address.interfaceIndex() == link && !address.ours()).stream()
                    .anyMatch(address -> new Cidr(address.ip(), address.prefixLength()).hasInSubnet(ip));
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list the addresses");
            return false;
        }
    }

    void tellAnswer(ObserverMonitor.Target target, boolean answered) {
        ObservedAddress watched = target.watched();
        observed()
                .clusterId()
                .filter(any -> observed().level().covers(FeatureLevel.SIXTH))
                .ifPresent(cluster -> owner.tellAnswer(
                        new Message.Sighted(cluster, watched.vip(), target.grant(), watched.address(), answered)));
    }

    /** A spare learns of a move too late to tell it from a conflict. */
    boolean hasLog() {
        return state.founded();
    }

    boolean followsLog() {
        return owner.followsLog();
    }

    @Override
    public void announceAnew(InetAddress ip) {
        if (owner.mayHold()) {
            announcer.insist(ip);
            owner.announce();
        }
    }

    @Override
    public void defend(InetAddress ip) {
        if (owner.mayHold()) {
            announcer.defend(ip);
        }
    }

    @Override
    public void cleared() {
        owner.bringInLine();
    }

    @Override
    public void refuse(AssignedVip vip) {
        owner.refuse(vip);
    }

    @Override
    public void tellLeader(String vip, Optional<Claimant> claimant) {
        if (claimant.isPresent()) {
            ended.remove(vip);
        } else {
            ended.add(vip);
            endAgain.within(END_AGAIN);
        }
        owner.tellLeader(vip, claimant);
    }

    /** The datagram may have been lost, and another leader knows nothing of it. */
    private void tellEndAgain() {
        ended.removeIf(vip -> state.vip(vip)
                .flatMap(Vip::conflict)
                .filter(conflict -> conflict.reporter().equals(self))
                .isEmpty());
        if (!ended.isEmpty()) {
            ended.forEach(vip -> owner.tellLeader(vip, Optional.empty()));
            endAgain.within(END_AGAIN);
        }
    }

    @Override
    public void noticed(ConflictKind kind) {
        owner.noticed(kind);
    }

    private void retarget() {
        List<Vip> others = observed().vips().values().stream()
                .filter(vip -> vip.assignment().filter(a -> !a.revoked()).isPresent())
                .filter(vip -> vip.definition().isLayer2())
                .filter(vip -> Observers.of(vip, observed()).contains(self))
                .toList();
        Map<GrantNumber, List<LiveLink>> links = keeper.interfacesFor(others.stream()
                .flatMap(vip -> vip.assignment().stream().map(a -> AssignedVip.of(vip, a)))
                .toList());
        List<ObserverMonitor.Target> targets = new ArrayList<>();
        for (Vip vip : others) {
            vip.assignment().ifPresent(assignment -> {
                List<LiveLink> places = links.getOrDefault(assignment.grant(), List.of());
                Set<MacAddress> holder = holderOf(vip.name());
                for (int i = 0; i < places.size(); i++) {
                    InetAddress ip = assignment.addresses().get(i).ip();
                    if (!vip.isAdded(ip)) {
                        targets.add(new ObserverMonitor.Target(
                                new ObservedAddress(vip.name(), ip, holder), assignment.grant(), places.get(i)));
                    }
                }
            });
        }
        witness.watch(targets);
        listen();
    }

    /**
     * Brings {@link #listensFor} up to date, and the kernel's filter if that would drop something needed. A filter that passes
     * too much stays, because changing it would delay a handover.
     */
    void listen() {
        boolean passed = held == conflicts.held() || filter.claims().containsAll(conflicts.held());
        held = conflicts.held();
        askedFor = conflicts.askedFor();
        witnessed = witness.addresses();
        called = reach.addresses();
        if (!passed
                || !filter.probes().containsAll(askedFor)
                || !filter.probes().containsAll(called)
                || !filter.claims().containsAll(witnessed)) {
            Set<InetAddress> probes = new HashSet<>(askedFor);
            probes.addAll(called);
            Set<InetAddress> claims = HashSet.newHashSet(held.size() + probes.size() + witnessed.size());
            List.of(held, probes, witnessed).forEach(claims::addAll);
            filter = new Interest(claims, probes);
            announcer.listenFor(filter);
        }
    }

    /** Passes on the known MAC addresses. Before the members are known, no machine counts as a stranger. */
    private void know() {
        if (members != null) {
            known = new KnownMacs(macs(links), members);
            conflicts.knows(known);
            witness.knows(known);
        }
    }

    /** Reports new MAC addresses at once, and missing ones later. */
    private void tellOthers() {
        Set<MacAddress> now = chooseMacs();
        if (!told.containsAll(now)) {
            tell(Stream.concat(now.stream(), told.stream())
                    .distinct()
                    .limit(now.size() + ENOUGH_MACS)
                    .collect(Collectors.toCollection(LinkedHashSet::new)));
        }
        if (!now.containsAll(told)) {
            takeBack.within(TAKE_BACK_WITHIN);
        }
    }

    private void tell(Set<MacAddress> now) {
        if (!now.equals(told)) {
            told = now;
            owner.describe();
        }
    }

    /**
     * Chooses the addresses to report: first those of interfaces that have or may get VIPs, and then, if these are few,
     * those of others.
     */
    private Set<MacAddress> chooseMacs() {
        Set<MacAddress> ofVips = macs(keeper.interfacesOf(definitions));
        return Stream.concat(ofVips.stream(), macs(links).stream())
                .distinct()
                .limit(Math.clamp(ofVips.size(), ENOUGH_MACS, MOST_MACS))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<MacAddress> macs(Collection<Link> links) {
        return links.stream()
                .map(Link::mac)
                .filter(mac -> !mac.equals(MacAddress.ZERO))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void readLinks() {
        try {
            links = linkTable.list().stream()
                    .sorted(Comparator.comparing(Link::index))
                    .toList();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list the interfaces");
        }
    }

    private Optional<Inet6Address> linkLocalOf(Link link) {
        LinkLocal cached = linkLocals.get(link.index());
        long now = loop.now();
        if (cached == null || now - cached.askedNanos > LINK_LOCAL_KEPT.toNanos()) {
            cached = new LinkLocal(readLinkLocal(link), now);
            linkLocals.put(link.index(), cached);
        }
        return cached.ip;
    }

    private Optional<Inet6Address> readLinkLocal(Link link) {
        try {
            return addresses.list(address -> address.interfaceIndex() == link.index() && !address.ours()).stream()
                    .map(BoundAddress::ip)
                    .filter(InetAddress::isLinkLocalAddress)
                    .filter(Inet6Address.class::isInstance)
                    .map(Inet6Address.class::cast)
                    .findFirst();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list the addresses");
            return Optional.empty();
        }
    }
}
