package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.quorum.nodes.SegmentHistory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a node reaches the segments of a VIP, ordered from best to worst. A node that gets no answers cannot tell whether it is
 * cut off or the others are, so this compares the reports of all nodes.
 */
public enum SegmentState {
    /** The node gets answers, or does not watch the segment because its lease depends on the same interface. */
    CONNECTED,
    /** No node is known to have received answers. */
    UNKNOWN,
    /** No node gets answers any more. */
    ISOLATED,
    /** The node has no result yet. */
    UNSURE,
    /** Another node received answers while this one did not. This state lasts until this node is connected again. */
    CUT_OFF;

    /** A node that has just started reports its segments within this time, if it watches any. */
    private static final Duration FIRST_REPORT = Duration.ofSeconds(3);

    /** The state on the worst segment of the VIP. */
    public static SegmentState of(NodeId node, Vip vip, ClusterState state, NodeTable table, long now) {
        if (!table.hasSegments() || !vip.definition().isLayer2()) {
            return CONNECTED;
        }
        return SegmentReach.segmentsOf(
                        vip.definition().interfaceChoice(), vip.definition().addresses())
                .stream()
                .map(segment -> on(segment, node, vip, state, table, now))
                .max(Comparator.naturalOrder())
                .orElse(CONNECTED);
    }

    private static SegmentState on(
            String segment, NodeId node, Vip vip, ClusterState state, NodeTable table, long now) {
        Optional<Reach> reported = table.segment(segment, node, now).map(SegmentHistory::reach);
        if (reported.equals(Optional.of(Reach.CONNECTED))) {
            return CONNECTED;
        }
        Map<NodeId, SegmentHistory> all = table.segment(segment);
        // Nodes that the VIP does not select may have another segment on an interface of the same name.
        List<Map.Entry<NodeId, SegmentHistory>> selected = all.entrySet().stream()
                .filter(each -> state.member(each.getKey())
                        .filter(member -> vip.definition().selects(member.name(), member.labels()))
                        .isPresent())
                .toList();
        SegmentHistory own = all.get(node);
        if (own != null && selected.stream().anyMatch(each -> each.getValue().contradicts(own))) {
            return CUT_OFF;
        }
        boolean anotherIsConnected = selected.stream()
                .filter(each -> table.isLive(each.getKey(), now))
                .flatMap(each -> table.segment(segment, each.getKey(), now).stream())
                .anyMatch(history -> history.reach() == Reach.CONNECTED);
        if (reported.isEmpty()) {
            boolean justStarted = table.of(node)
                    .filter(last -> now - last.sinceNanos() < FIRST_REPORT.toNanos())
                    .isPresent();
            return justStarted && anotherIsConnected ? UNSURE : CONNECTED;
        }
        if (reported.get() == Reach.UNSURE || anotherIsConnected) {
            return UNSURE;
        }
        return selected.stream().anyMatch(each -> each.getValue().connectedAt().isPresent()) ? ISOLATED : UNKNOWN;
    }
}
