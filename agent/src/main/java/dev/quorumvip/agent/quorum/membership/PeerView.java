package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Strays;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the other nodes have reported in their renewals, and when: which are alive, which can hold VIPs, and which VIPs
 * are on their interfaces. This is used for planning and for the status; safety does not depend on it.
 */
public final class PeerView {
    /** Nodes report stray addresses every ten seconds, and some datagrams may be lost. */
    private static final Duration STRAY_FORGOTTEN = Duration.ofSeconds(35);

    /** After so many of its own intervals a node is silent, if its profile is slower than this node's. */
    private static final int RENEWALS_MISSED = 3;

    /** The same on a follower, which may get only every third renewal. */
    private static final int RENEWALS_MISSED_BY_FOLLOWER = 5;

    private final Map<NodeId, Heard> heard = new HashMap<>();
    private final Map<NodeId, Map<InetAddress, Told>> strays = new HashMap<>();

    private record Told(Stray stray, long atNanos) {}

    /**
     * The last report of one node.
     *
     * @param pace how long it takes from one renewal to the next: its profile may be slower than this node's
     * @param holdings from all pages. Later reports of the session change this map
     */
    public record Heard(
            long atNanos,
            long round,
            Duration pace,
            ClusterAddress address,
            boolean eligible,
            long raftIncarnation,
            long epoch,
            NavigableMap<GrantNumber, Holding> holdings) {
        boolean isWithin(Duration span, long now) {
            return isWithin(span, RENEWALS_MISSED, now);
        }

        private boolean isWithin(Duration span, int renewals, long now) {
            return now - atNanos <= Math.max(span.toNanos(), renewals * pace.toNanos());
        }

        /** What the node has on an interface under this grant, by its last report. */
        public Optional<Holding> holding(GrantNumber grant) {
            return Optional.ofNullable(holdings.get(grant));
        }
    }

    /** Stores a renewal's report. Returns true if the node's eligibility has changed. An unknown node is ineligible. */
    public boolean heard(Renew renew, ClusterAddress from, long now) {
        boolean before = of(renew.session().node()).filter(Heard::eligible).isPresent();
        heard.put(
                renew.session().node(),
                new Heard(
                        now,
                        renew.round(),
                        pace(renew, now),
                        from,
                        renew.eligible(),
                        renew.raftIncarnation(),
                        renew.session().epoch(),
                        holdings(renew)));
        return renew.eligible() != before;
    }

    /** The average of some rounds: a node that was suspended once, or renews early once, is as slow as before. */
    private Duration pace(Renew renew, long now) {
        Heard before = heard.get(renew.session().node());
        if (before == null || before.epoch != renew.session().epoch() || before.round >= renew.round()) {
            return before == null ? Duration.ZERO : before.pace;
        }
        Duration last = Duration.ofNanos((now - before.atNanos) / (renew.round() - before.round));
        // Duration would calculate with BigDecimal, for each renewal.
        return before.pace.isZero() ? last : Duration.ofNanos((7 * before.pace.toNanos() + last.toNanos()) / 8);
    }

    /** A node reports VIPs' addresses on its interfaces that no agent has put there. */
    public void heard(NodeId node, Strays said, long now) {
        Map<InetAddress, Told> told = strays.computeIfAbsent(node, n -> new HashMap<>());
        told.values().removeIf(t -> now - t.atNanos > STRAY_FORGOTTEN.toNanos());
        said.strays().forEach(stray -> told.put(stray.address().ip(), new Told(stray, now)));
    }

    /** Where the node has this address of a VIP that no agent has put there, by its own report. */
    public Optional<Stray> stray(NodeId node, InetAddress ip, long now) {
        return Optional.ofNullable(strays.getOrDefault(node, Map.of()).get(ip))
                .filter(told -> now - told.atNanos <= STRAY_FORGOTTEN.toNanos())
                .map(Told::stray);
    }

    /**
     * Replaces the range of grants that the page in this renewal covers. The others stay, also when the node has cut its list
     * into pages anew.
     */
    private NavigableMap<GrantNumber, Holding> holdings(Renew renew) {
        NavigableMap<GrantNumber, Holding> page = new TreeMap<>();
        renew.holding().forEach(holding -> page.put(holding.grant(), holding));
        Heard before = heard.get(renew.session().node());
        int pages = renew.holdingPages();
        if (pages == 1 || before == null || before.epoch != renew.session().epoch()) {
            return page;
        }
        if (!page.isEmpty()) {
            int number = MessagePages.pageOf(renew.round(), pages);
            var covered = number == 0 ? before.holdings : before.holdings.tailMap(page.firstKey(), true);
            (number == pages - 1 ? covered : covered.headMap(page.lastKey(), true)).clear();
            before.holdings.putAll(page);
        }
        return before.holdings;
    }

    public Optional<Heard> of(NodeId node) {
        return Optional.ofNullable(heard.get(node));
    }

    /** The grants under which the node has VIPs on its interfaces, by its own reports. */
    public Set<GrantNumber> grantsOf(NodeId node) {
        Heard last = heard.get(node);
        return last == null ? Set.of() : last.holdings.keySet();
    }

    /** The node's last report, if it is recent enough for the status of any voter. */
    public Optional<Heard> recent(NodeId node, Duration span, long now) {
        return of(node).filter(h -> h.isWithin(span, RENEWALS_MISSED_BY_FOLLOWER, now));
    }

    public boolean heardWithin(NodeId node, Duration span, long now) {
        return of(node).filter(h -> h.isWithin(span, now)).isPresent();
    }

    /** Nodes heard within {@code span}, with their Raft peers. */
    public SortedMap<NodeId, RaftMember> live(Duration span, long now) {
        SortedMap<NodeId, RaftMember> live = new TreeMap<>();
        heard.forEach((node, h) -> {
            if (h.isWithin(span, now)) {
                live.put(node, new RaftMember(h.address, h.raftIncarnation));
            }
        });
        return live;
    }

    /** The sessions heard of within {@code span}. */
    Set<SessionId> sessions(Duration span, long now) {
        return heard.entrySet().stream()
                .filter(e -> e.getValue().isWithin(span, now))
                .map(e -> new SessionId(e.getKey(), e.getValue().epoch))
                .collect(Collectors.toSet());
    }

    /** Nodes heard within {@code span} that report that they can hold VIPs. */
    public Set<NodeId> eligible(Duration span, long now) {
        return heard.entrySet().stream()
                .filter(e -> e.getValue().eligible && e.getValue().isWithin(span, now))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    public void retain(Set<NodeId> members) {
        heard.keySet().retainAll(members);
        strays.keySet().retainAll(members);
    }
}
