package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Vip;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Which nodes reach the segments of VIPs, by their own reports.
 *
 * <p>A node that nobody answers cannot tell whether it is cut off or the others are. So its report counts only while another
 * node that may hold the VIP is connected to the same segment. Times are clock readings in nanoseconds.
 */
public final class PeerSegments {
    /** Three reports. */
    private static final Duration FORGOTTEN = Duration.ofMillis(1300);

    /** When a segment works again for all, nodes notice within this time of each other. */
    private static final Duration STEADY = Duration.ofMillis(1500);

    private final Map<String, Map<NodeId, Report>> bySegment = new HashMap<>();

    /** @param sinceNanos since when the node has reported this without a gap */
    private record Report(Reach reach, long sinceNanos, long atNanos) {
        boolean isCurrent(long now) {
            return now - atNanos < FORGOTTEN.toNanos();
        }
    }

    /** Stores a report. Returns true if it may change the placement. */
    public boolean heard(NodeId sender, Segments said, long now) {
        boolean news = false;
        for (SegmentReach each : said.segments()) {
            Map<NodeId, Report> reports = bySegment.computeIfAbsent(each.segment(), first -> new HashMap<>());
            Report before = reports.get(sender);
            long since =
                    before != null && before.isCurrent(now) && before.reach == each.reach() ? before.sinceNanos : now;
            reports.put(sender, new Report(each.reach(), since, now));
            news |= since == now;
        }
        if (news) {
            bySegment.values().forEach(reports -> reports.values().removeIf(report -> !report.isCurrent(now)));
            bySegment.values().removeIf(Map::isEmpty);
        }
        return news;
    }

    /** What speaks against a node, on the worst segment of a VIP; {@code CONNECTED} if nothing does. */
    public Reach reach(NodeId node, Vip vip, ClusterState state, long now) {
        return reach(node, vip, state, Reach.CONNECTED, now);
    }

    /** @param unreported what to assume of a node that does not report a segment which others reach */
    public Reach reach(NodeId node, Vip vip, ClusterState state, Reach unreported, long now) {
        if (bySegment.isEmpty() || !vip.definition().isLayer2()) {
            return Reach.CONNECTED;
        }
        Reach worst = Reach.CONNECTED;
        for (String segment : SegmentReach.segmentsOf(
                vip.definition().interfaceChoice(), vip.definition().addresses())) {
            Map<NodeId, Report> reports = bySegment.getOrDefault(segment, Map.of());
            Report own = reports.get(node);
            Reach said = own != null && own.isCurrent(now) ? own.reach : unreported;
            if (said.compareTo(worst) > 0) {
                OptionalLong connectedFor = longestConnected(reports, vip, state, now);
                if (connectedFor.isPresent()) {
                    worst = connectedFor.getAsLong() < STEADY.toNanos() ? Reach.UNSURE : said;
                }
            }
        }
        return worst;
    }

    /** When a node lost a segment of a VIP; empty unless it reports that it is cut off. */
    public Optional<Long> cutOffAt(NodeId node, Vip vip, long now) {
        return SegmentReach.segmentsOf(
                        vip.definition().interfaceChoice(), vip.definition().addresses())
                .stream()
                .flatMap(segment -> Stream.ofNullable(
                        bySegment.getOrDefault(segment, Map.of()).get(node)))
                .filter(report -> report.reach == Reach.CUT_OFF && report.isCurrent(now))
                .map(report -> report.sinceNanos - Reach.CUT_OFF_AFTER.toNanos())
                .findFirst();
    }

    /** Nodes that the VIP does not select may have another segment on an interface of the same name. */
    private static OptionalLong longestConnected(Map<NodeId, Report> reports, Vip vip, ClusterState state, long now) {
        return reports.entrySet().stream()
                .filter(each -> each.getValue().reach == Reach.CONNECTED
                        && each.getValue().isCurrent(now))
                .filter(each -> state.member(each.getKey())
                        .filter(member -> vip.definition().selects(member.name(), member.labels()))
                        .isPresent())
                .mapToLong(each -> now - each.getValue().sinceNanos)
                .max();
    }
}
