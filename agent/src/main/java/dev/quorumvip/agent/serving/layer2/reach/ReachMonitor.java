package dev.quorumvip.agent.serving.layer2.reach;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.Presence;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link RollCall} on the interfaces of VIPs, and reports the results to the voters. It leaves out the interface with the
 * cluster address, where a fault ends the lease. So with one interface it does nothing.
 *
 * <p>When no agent answers, it asks neighbours from the kernel's table. A holder that clients or a router still reach then
 * keeps its VIPs, even if the other members reach each other. Call it only on the loop's thread.
 */
public final class ReachMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ReachMonitor.class);

    /** Each interface costs a thread, and each frame wakes the agent. */
    private static final int MOST_INTERFACES = 16;

    private static final int MOST_NEIGHBOURS = 4;

    /** How long to wait for more changes before the interfaces are chosen again. */
    private static final Duration CHOOSE_WITHIN = Duration.ofMillis(50);

    /** The rest of the agent, as this class needs it. */
    public interface Surroundings {
        /** Sends a presence frame. Its answer is heard if it is about one of {@link ReachMonitor#addresses}. */
        void showPresence(Link link, NeighbourPacket presence);

        /** Asks which machine has an address. Returns false if the frame limit does not allow it now. */
        boolean askWho(Link link, InetAddress ip);

        void tellSegments(List<SegmentReach> segments);
    }

    private final AgentLoop loop;
    private final AddressTable addresses;
    private final LinkTable links;
    private final AddressKeeper keeper;
    private final Surroundings surroundings;
    private final Alarm next;
    private final Map<Integer, Watched> watched = new TreeMap<>();
    private Map<String, Link> segments = Map.of();

    /** Segments whose interface has gone. They are still reported, or the voters would rely on the last result. */
    private final Set<String> lost = new TreeSet<>();

    private Collection<VipDefinition> definitions = List.of();
    private Set<InetAddress> needed = Set.of();
    private @Nullable InetAddress clusterAddress;
    private boolean outdated;

    private static final class Watched {
        private final RollCall call;
        private Link link;
        private List<InetAddress> asked = List.of();
        private boolean cutOff;

        Watched(Link link, long now) {
            this.link = link;
            this.call = new RollCall(now);
        }
    }

    public ReachMonitor(
            AgentLoop loop, AddressTable addresses, LinkTable links, AddressKeeper keeper, Surroundings surroundings) {
        this.loop = loop;
        this.addresses = addresses;
        this.links = links;
        this.keeper = keeper;
        this.surroundings = surroundings;
        this.next = new Alarm(loop, this::round);
    }

    /** Begins to watch. Call it once all voters can read the reports; later calls do nothing. */
    public void start(InetAddress ownClusterAddress) {
        if (clusterAddress == null) {
            clusterAddress = ownClusterAddress;
            interfacesChanged();
        }
    }

    /** Sets the definitions of all VIPs. A node that may not hold one still answers those that may. */
    public void defined(Collection<VipDefinition> all) {
        definitions = all;
        interfacesChanged();
    }

    /** VIPs may belong on other interfaces than before. */
    public void interfacesChanged() {
        outdated = true;
        if (clusterAddress != null && watched.isEmpty()) {
            next.within(CHOOSE_WITHIN);
        }
    }

    /** The addresses whose frames this class needs. A set that was returned never changes. */
    public Set<InetAddress> addresses() {
        return needed;
    }

    /**
     * Another machine has sent an ARP or neighbour discovery message.
     *
     * @param member whether it belongs to the cluster
     */
    public void heard(int interfaceIndex, NeighbourMessage message, boolean member) {
        Watched there = watched.get(interfaceIndex);
        if (there == null) {
            return;
        }
        if (message instanceof Presence presence) {
            there.call.heard(presence, there.link.mac(), loop.now());
        } else if (message instanceof NeighbourClaim claim
                && claim.kind() == NeighbourClaim.Kind.ANSWER
                && !member
                && there.asked.contains(claim.address())) {
            there.call.neighbourAnswered(loop.now());
            there.asked = List.of(claim.address());
        }
    }

    /** Whether presence frames are exchanged on this interface. */
    public boolean watches(int interfaceIndex) {
        return watched.containsKey(interfaceIndex);
    }

    /** The one of these MAC addresses whose presence frames arrive on the interface, if frames pass it in both directions. */
    public Optional<MacAddress> answering(int interfaceIndex, Set<MacAddress> macs) {
        return Optional.ofNullable(watched.get(interfaceIndex))
                .filter(there -> there.call.reach(loop.now()) == Reach.CONNECTED)
                .flatMap(there -> macs.stream().filter(there.call::hears).findAny());
    }

    private void round() {
        long now = loop.now();
        if (outdated) {
            choose(now);
        }
        Map<Watched, List<Presence>> calls = new LinkedHashMap<>();
        for (Watched each : watched.values()) {
            calls.put(each, each.call.round(each.link.mac(), now));
            // A single one has answered the last question, or is all there is.
            if (each.call.needsNeighbours(now) && (each.asked.size() != 1 || each.call.reach(now) != Reach.CONNECTED)) {
                each.asked = neighbours(each.link);
            }
        }
        needed = watched.values().stream()
                .flatMap(each -> Stream.concat(Stream.of(Presence.ADDRESS), each.asked.stream()))
                .collect(Collectors.toUnmodifiableSet());
        calls.forEach((each, presences) -> {
            presences.forEach(presence -> surroundings.showPresence(each.link, presence.toPacket()));
            if (each.call.needsNeighbours(now)) {
                each.asked.forEach(ip -> surroundings.askWho(each.link, ip));
            }
            logChange(each, now);
        });
        report(now);
        if (!watched.isEmpty()) {
            next.after(RollCall.ROUND);
        }
    }

    private void report(long now) {
        List<SegmentReach> reports = new ArrayList<>();
        segments.forEach((segment, link) -> Optional.ofNullable(watched.get(link.index()))
                .ifPresent(each -> reports.add(new SegmentReach(segment, each.call.reach(now)))));
        lost.forEach(segment -> reports.add(new SegmentReach(segment, Reach.UNSURE)));
        surroundings.tellSegments(reports);
    }

    private static void logChange(Watched each, long now) {
        Reach reach = each.call.reach(now);
        if (reach == Reach.CUT_OFF && !each.cutOff) {
            each.cutOff = true;
            (each.call.hadCompany() ? LOG.atWarn() : LOG.atInfo())
                    .addKeyValue("interface", each.link.name())
                    .log("no other machine answers on the interface: if other members are connected to this "
                            + "network, check the switch port");
        } else if (reach == Reach.CONNECTED && each.cutOff) {
            each.cutOff = false;
            LOG.atInfo().addKeyValue("interface", each.link.name()).log("other machines answer on the interface again");
        }
    }

    /** Begins on one interface in each round, because opening one takes tens of milliseconds. */
    private void choose(long now) {
        lost.addAll(segments.keySet());
        segments = segments();
        lost.removeIf(segment -> segments.containsKey(segment) || !isDefined(segment));
        Map<Integer, Link> wanted = new TreeMap<>();
        segments.values().forEach(link -> wanted.put(link.index(), link));
        watched.keySet().retainAll(wanted.keySet());
        watched.forEach((index, each) -> each.link = wanted.getOrDefault(index, each.link));
        List<Link> missing = wanted.values().stream()
                .filter(link -> !watched.containsKey(link.index()))
                .limit(MOST_INTERFACES - watched.size())
                .toList();
        missing.stream().findFirst().ifPresent(link -> watched.put(link.index(), new Watched(link, now)));
        outdated = missing.size() > 1;
    }

    private boolean isDefined(String segment) {
        return definitions.stream()
                .anyMatch(vip -> SegmentReach.segmentsOf(vip.interfaceChoice(), vip.addresses())
                        .contains(segment));
    }

    /** The interface of each segment that has to be watched. */
    private Map<String, Link> segments() {
        Map<String, Link> all = new TreeMap<>();
        for (HeldVip held : keeper.held()) {
            List<String> names = SegmentReach.segmentsOf(
                    held.vip().interfaceChoice(), held.vip().addresses());
            put(all, names, held.ips().stream().map(held::linkOf).toList());
        }
        Set<List<String>> chosen = new HashSet<>();
        for (VipDefinition vip : definitions) {
            List<String> names = SegmentReach.segmentsOf(vip.interfaceChoice(), vip.addresses());
            if (!all.keySet().containsAll(names) && chosen.add(names)) {
                put(all, names, keeper.interfacesFor(vip));
            }
        }
        Set<Integer> leased = all.isEmpty() ? Set.of() : clusterInterfaces();
        all.values()
                .removeIf(link -> leased.isEmpty()
                        || leased.contains(link.index())
                        || link.mac().equals(MacAddress.ZERO));
        return all;
    }

    private static void put(Map<String, Link> all, List<String> names, List<Link> places) {
        for (int i = 0; i < places.size(); i++) {
            all.putIfAbsent(names.get(i), places.get(i));
        }
    }

    /** None while the machine lacks its cluster address. It can then report nothing. */
    private Set<Integer> clusterInterfaces() {
        try {
            return addresses.list(address -> address.ip().equals(clusterAddress)).stream()
                    .map(BoundAddress::interfaceIndex)
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list the addresses");
            return Set.of();
        }
    }

    private List<InetAddress> neighbours(Link link) {
        try {
            return links.neighbours(link.index()).stream()
                    .limit(MOST_NEIGHBOURS)
                    .toList();
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("cannot list the neighbours");
            return List.of();
        }
    }
}
