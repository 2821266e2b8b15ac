package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The members that have reported that their agents are stopping. A report ends with the member's next session. */
final class StoppingNodes {
    /**
     * A node that repeats its report for this long waits for its vote to be moved. Agents that are stopped together have all
     * reported by then, so that no vote goes to one of them.
     */
    private static final Duration GRACE = Duration.ofMillis(300);

    /** A node that has not repeated its report for this long has exited, or is about to. Shorter than {@link #GRACE}. */
    private static final Duration EXITED = Duration.ofMillis(200);

    /** A node that waits may be held up for this long. */
    private static final Duration GIVEN_UP = Duration.ofSeconds(1);

    private record Report(long epoch, long firstAt, long lastAt) {}

    private final NodeTable peers;
    private final Map<NodeId, Report> reports = new HashMap<>();

    StoppingNodes(NodeTable peers) {
        this.peers = peers;
    }

    void reported(NodeId node, long epoch, long now) {
        reports.merge(
                node,
                new Report(epoch, now, now),
                (before, next) -> next.epoch > before.epoch
                        ? next
                        : next.epoch == before.epoch ? new Report(epoch, before.firstAt, now) : before);
    }

    private void forgetRestarted() {
        reports.entrySet()
                .removeIf(e -> peers.of(e.getKey())
                        .filter(heard -> heard.epoch() <= e.getValue().epoch)
                        .isEmpty());
    }

    Set<NodeId> all() {
        forgetRestarted();
        return Set.copyOf(reports.keySet());
    }

    /** Those that do not wait. Their last renewals are still fresh, but no majority must count on them. */
    Set<NodeId> exited(long now) {
        forgetRestarted();
        return reports.entrySet().stream()
                .filter(e -> now - e.getValue().lastAt > EXITED.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** All stopping nodes, if any is waiting to hand over its vote. Otherwise empty, so an ordinary restart changes no voters. */
    Set<NodeId> ifOneWaits(long now) {
        Set<NodeId> all = all();
        boolean oneWaits = reports.values().stream()
                .anyMatch(r -> r.lastAt - r.firstAt >= GRACE.toNanos() && now - r.lastAt < GIVEN_UP.toNanos());
        return oneWaits ? all : Set.of();
    }
}
