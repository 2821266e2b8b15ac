package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Abilities;
import dev.quorumvip.agent.model.protocol.Message.Findings;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.protocol.Message.SessionReport;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Strays;
import dev.quorumvip.agent.model.protocol.Message.Unreachable;
import dev.quorumvip.agent.model.protocol.Proof;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.reach.PortWatch.Blocked;
import dev.quorumvip.agent.quorum.reach.PortWatch.Protocol;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.api.Finding;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores each node's reports about itself, with their arrival times. Placement, the failure tolerance and the status are derived
 * from this table; safety does not depend on it. Every voter keeps its own table, so a new leader knows as much as the former
 * one.
 *
 * <p>An empty result means unknown: the node has not reported in its current session, or its report is too old
 * ({@link ReportKind}). Times are clock readings in nanoseconds.
 */
public final class NodeTable {
    /** A returning node is retested, and the result reported, within this time. */
    private static final Duration RETESTED = Duration.ofSeconds(5);

    private final Duration lease;
    private final Map<NodeId, Row> rows = new HashMap<>();
    private final Map<String, Map<NodeId, SegmentHistory>> segments = new HashMap<>();

    private record Report<T>(T content, long epoch, long atNanos) {}

    private static final class Row {
        private long epoch;
        private @Nullable LastRenewal renewal;
        private @Nullable Report<AbilityReport> abilities;
        private @Nullable Report<AbilityReport> newestAbilities;
        private @Nullable Report<Unreachable> ports;
        private @Nullable Report<Proof> proof;
        private @Nullable Report<LogLag> lag;
        private final Map<InetAddress, Report<Stray>> strays = new HashMap<>();
        private final SortedMap<Integer, Report<Finding>> findings = new TreeMap<>();
    }

    /** @param lease the duration of this node's leases */
    public NodeTable(Duration lease) {
        this.lease = lease;
    }

    /** Call after each log entry. */
    public void observe(ClusterState state) {
        Set<NodeId> removed = state.removed();
        rows.keySet().removeIf(removed::contains);
        segments.values().forEach(nodes -> nodes.keySet().removeIf(removed::contains));
    }

    /** Stores a renewal. Returns true if the node has returned, has a new session, or its eligibility has changed. */
    public boolean heard(Renew renew, ClusterAddress from, long now) {
        Row row = row(renew.session());
        LastRenewal before = row.renewal;
        LastRenewal last = before == null ? LastRenewal.first(renew, from, now) : before.next(renew, from, lease, now);
        row.renewal = last;
        if (!segments.isEmpty()) {
            confirmSegments(renew.session().node(), last, now);
        }
        return before == null || before.sinceNanos() != last.sinceNanos() || before.eligible() != last.eligible();
    }

    /** Refreshes the node's segments, and drops those that it has not reported for a long time while alive. */
    private void confirmSegments(NodeId node, LastRenewal last, long now) {
        for (Map<NodeId, SegmentHistory> nodes : segments.values()) {
            nodes.computeIfPresent(node, (same, history) -> {
                long unmentioned = Math.min(now - history.atNanos(), now - last.sinceNanos());
                if (unmentioned > ReportKind.LIFETIME.toNanos()) {
                    return null;
                }
                return isValid(node, history, now) ? history.confirmed(now) : history;
            });
        }
        segments.values().removeIf(Map::isEmpty);
    }

    /** Stores a report. Returns true if it may change the placement. */
    public boolean heard(SessionReport report, long now) {
        Row row = row(report.session());
        if (report.session().epoch() < row.epoch) {
            return false;
        }
        return switch (report) {
            case Abilities page -> store(row, page, now);
            case Segments page -> store(page, now);
            case Message.Proofs page -> {
                row.proof = new Report<>(page.proof(), row.epoch, now);
                yield false;
            }
            case Strays page -> {
                row.strays.values().removeIf(stray -> valid(row, stray, now).isEmpty());
                page.strays()
                        .forEach(stray -> row.strays.put(stray.address().ip(), new Report<>(stray, row.epoch, now)));
                yield false;
            }
            case Findings page -> {
                row.findings.tailMap(page.count()).clear();
                page.finding()
                        .ifPresent(finding -> row.findings.put(page.index(), new Report<>(finding, row.epoch, now)));
                yield false;
            }
        };
    }

    /**
     * Stores a page. The previous report stays in effect until all pages have arrived. Returns true if a new report took effect.
     */
    private boolean store(Row row, Abilities page, long now) {
        Optional<AbilityReport> former = valid(row, row.abilities, now);
        AbilityReport next = valid(row, row.newestAbilities, now)
                .filter(begun -> begun.sequence() >= page.sequence())
                .orElseGet(() -> new AbilityReport(page.sequence(), page.upTo(), now));
        if (next.sequence() > page.sequence()) {
            return false;
        }
        row.newestAbilities = new Report<>(next, row.epoch, now);
        if (!next.add(page)) {
            return false;
        }
        row.abilities = row.newestAbilities;
        boolean repeated =
                former.filter(report -> report.sequence() == page.sequence()).isPresent();
        if (!repeated) {
            former.ifPresent(report -> next.follow(report, now));
        }
        return !repeated;
    }

    /** Returns true if the node reports something new. */
    private boolean store(Segments report, long now) {
        NodeId node = report.session().node();
        long epoch = report.session().epoch();

        boolean news = false;
        for (SegmentReach each : report.segments()) {
            Map<NodeId, SegmentHistory> nodes = segments.computeIfAbsent(each.segment(), first -> new HashMap<>());
            SegmentHistory before = nodes.getOrDefault(node, SegmentHistory.NONE);
            boolean repeated = isValid(node, before, now) && before.reach() == each.reach();
            nodes.put(node, before.reported(each.reach(), epoch, repeated, now));
            news |= !repeated;
        }
        return news;
    }

    /** Stores a port report. It carries no session, so it is attributed to the node's newest one. */
    public void heard(NodeId node, Unreachable report, long now) {
        Row row = rows.computeIfAbsent(node, first -> new Row());
        row.ports = new Report<>(report, row.epoch, now);
    }

    /**
     * Compares the log index in a voter's ack with this node's.
     *
     * @param sync how long a sync takes on the slowest disk of the Raft peers
     */
    public void acknowledged(NodeId voter, long theirIndex, long ownIndex, Duration sync, long now) {
        find(voter)
                .ifPresent(row -> row.lag = theirIndex >= ownIndex
                        ? null
                        : new Report<>(
                                valid(row, row.lag, now)
                                        .map(lag -> lag.next(theirIndex, sync, now))
                                        .orElseGet(() -> LogLag.first(theirIndex, sync, now)),
                                row.epoch,
                                now));
    }

    private Row row(SessionId session) {
        Row row = rows.computeIfAbsent(session.node(), first -> new Row());
        row.epoch = Math.max(row.epoch, session.epoch());
        return row;
    }

    private <T> Optional<T> valid(Row row, @Nullable Report<T> report, long now) {
        return report != null && report.epoch == row.epoch && now - report.atNanos < ReportKind.LIFETIME.toNanos()
                ? Optional.of(report.content)
                : Optional.empty();
    }

    private boolean isValid(NodeId node, SegmentHistory history, long now) {
        return find(node).filter(row -> row.epoch == history.epoch()).isPresent()
                && now - history.atNanos() < ReportKind.LIFETIME.toNanos();
    }

    private Optional<Row> find(NodeId node) {
        return Optional.ofNullable(rows.get(node));
    }

    /** The node's last renewal, regardless of its age. */
    public Optional<LastRenewal> of(NodeId node) {
        return find(node).flatMap(row -> Optional.ofNullable(row.renewal));
    }

    /** The node's last renewal, if it is recent enough for the status of any voter. */
    public Optional<LastRenewal> recent(NodeId node, Duration span, long now) {
        return of(node).filter(last -> last.isRecent(span, now));
    }

    /** The node's last renewal, if it is recent enough for the leader. */
    public Optional<LastRenewal> within(NodeId node, Duration span, long now) {
        return of(node).filter(last -> last.isWithin(span, now));
    }

    public boolean heardWithin(NodeId node, Duration span, long now) {
        return within(node, span, now).isPresent();
    }

    /** The grants under which the node has VIPs on its interfaces. */
    public Predicate<GrantNumber> grantsOf(NodeId node) {
        return grant -> of(node).flatMap(last -> last.holding(grant)).isPresent();
    }

    /** Nodes heard from within {@code span}, with their Raft peers. */
    public SortedMap<NodeId, RaftMember> live(Duration span, long now) {
        SortedMap<NodeId, RaftMember> live = new TreeMap<>();
        eachWithin(span, now, (node, last) -> live.put(node, new RaftMember(last.address(), last.raftIncarnation())));
        return live;
    }

    /** The sessions heard from within {@code span}. */
    public Set<SessionId> sessions(Duration span, long now) {
        Set<SessionId> sessions = new HashSet<>();
        eachWithin(span, now, (node, last) -> sessions.add(new SessionId(node, last.epoch())));
        return sessions;
    }

    /** Nodes heard from within {@code span} that report that they can hold VIPs. */
    public Set<NodeId> eligible(Duration span, long now) {
        Set<NodeId> eligible = new HashSet<>();
        eachWithin(span, now, (node, last) -> {
            if (last.eligible()) {
                eligible.add(node);
            }
        });
        return eligible;
    }

    private void eachWithin(Duration span, long now, BiConsumer<NodeId, LastRenewal> action) {
        rows.forEach((node, row) -> {
            if (row.renewal != null && row.renewal.isWithin(span, now)) {
                action.accept(node, row.renewal);
            }
        });
    }

    public Optional<AbilityReport> abilities(NodeId node, long now) {
        return find(node).flatMap(row -> valid(row, row.abilities, now));
    }

    /** The results of the node's rehearsals, as it reported them last. */
    public Optional<Proof> proof(NodeId node, long now) {
        return find(node).flatMap(row -> valid(row, row.proof, now));
    }

    /** How long ago all of the node's rehearsals had passed. */
    public Optional<Duration> proofAge(NodeId node, long now) {
        return find(node)
                .map(row -> row.proof)
                .flatMap(report -> report.content.age().map(age -> age.plusNanos(now - report.atNanos)));
    }

    /** Whether the node reports that its disk cannot be written. */
    public boolean cannotWrite(NodeId node, long now) {
        return proof(node, now).filter(proof -> !proof.disk().isWritable()).isPresent();
    }

    /** Whether the node acknowledges renewals as a voter, but its log has stopped following. */
    public boolean lacksLog(NodeId node, long now) {
        return lags(node, LogLag.STALLED, now);
    }

    /** Whether {@link #lacksLog} has held for longer than a restart takes. */
    public boolean lacksLogForLong(NodeId node, long now) {
        return lags(node, LogLag.LASTING, now);
    }

    /** Whether the node's log has been behind for a while, even if it makes progress or a slow disk explains that. */
    public boolean staysBehind(NodeId node, long now) {
        return find(node)
                .flatMap(row -> valid(row, row.lag, now))
                .filter(LogLag::staysBehind)
                .isPresent();
    }

    private boolean lags(NodeId node, Duration span, long now) {
        return find(node)
                .flatMap(row -> valid(row, row.lag, now))
                .filter(lag -> lag.hasLasted(span))
                .isPresent();
    }

    /** The proofs of these nodes. */
    public ProofResults proofs(Set<NodeId> nodes, long now) {
        Map<NodeId, Proof> reported = new HashMap<>();
        Set<NodeId> missing = new HashSet<>();
        nodes.forEach(
                node -> proof(node, now).ifPresentOrElse(proof -> reported.put(node, proof), () -> missing.add(node)));
        return new ProofResults(
                reported,
                missing,
                nodes.stream().filter(node -> lacksLog(node, now)).collect(Collectors.toSet()));
    }

    /** The nodes that watch or have watched a segment. */
    public Map<NodeId, SegmentHistory> segment(String name) {
        return Collections.unmodifiableMap(segments.getOrDefault(name, Map.of()));
    }

    /** Whether any node watches a segment. None does if the VIPs use the interface of the cluster address. */
    public boolean hasSegments() {
        return !segments.isEmpty();
    }

    /** The node's current report about a segment. */
    public Optional<SegmentHistory> segment(String name, NodeId node, long now) {
        return Optional.ofNullable(segment(name).get(node)).filter(history -> isValid(node, history, now));
    }

    /** The node's report that it has this VIP address although no agent added it. */
    public Optional<Stray> stray(NodeId node, InetAddress ip, long now) {
        return find(node).flatMap(row -> valid(row, row.strays.get(ip), now));
    }

    public List<Finding> findings(NodeId node, long now) {
        return find(node).stream()
                .flatMap(row -> row.findings.values().stream().flatMap(finding -> valid(row, finding, now).stream()))
                .distinct()
                .toList();
    }

    /**
     * The results of the port tests between nodes.
     *
     * @param blocked the ports of live nodes that others cannot reach
     * @param untested nodes whose links have no known result
     */
    public record PortResults(List<Blocked> blocked, Set<NodeId> untested) {}

    /**
     * Combines the nodes' port reports. A node that gets no answer at all cannot distinguish a broken link from a stopped agent.
     * This node can, because it receives the renewals of both.
     */
    public PortResults ports(long now) {
        PortResults results = new PortResults(new ArrayList<>(), new HashSet<>());
        rows.forEach((from, row) -> {
            Optional<Unreachable> report = valid(row, row.ports, now);
            report.ifPresent(ports -> add(from, ports, results, now));
            if (report.isEmpty()) {
                results.untested.add(from);
            }
        });
        results.blocked.sort(Comparator.comparing(Blocked::from));
        return results;
    }

    private void add(NodeId from, Unreachable report, PortResults results, long now) {
        for (Protocol protocol : Protocol.values()) {
            for (NodeId to : protocol == Protocol.TCP ? report.tcp() : report.udp()) {
                if (!isLive(to, now)) {
                    continue;
                }
                boolean noAnswer = report.tcp().contains(to) && report.udp().contains(to);
                List<NodeId> justBack = Stream.of(from, to)
                        .filter(end -> noAnswer && !wasRetested(end, now))
                        .toList();
                results.untested.addAll(justBack);
                if (justBack.isEmpty()) {
                    results.blocked.add(new Blocked(from, to, protocol));
                }
            }
        }
    }

    public boolean isLive(NodeId node, long now) {
        return recent(node, lease, now).isPresent();
    }

    private boolean wasRetested(NodeId node, long now) {
        return recent(node, lease, now)
                .filter(last -> now - last.sinceNanos() >= RETESTED.toNanos())
                .isPresent();
    }
}
