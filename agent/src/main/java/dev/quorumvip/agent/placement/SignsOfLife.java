package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Estimates from a node's last reports when it stopped serving clients (docs/adr/0017-events-and-timings.md).
 * It is for display only. Times are readings of the monotonic clock.
 */
final class SignsOfLife {
    private final NodeTable peers;

    private final Map<NodeId, Duration> promises = new HashMap<>();
    private Duration unserved = Duration.ZERO;

    /**
     * When a silent node stopped serving.
     *
     * @param ifUnreachable if its machine or link is gone: midway between its last renewal and the next that was due
     * @param ifReachable if only its agent is gone: its kernel serves until the fence closes
     */
    record Silence(long ifUnreachable, long ifReachable) {}

    SignsOfLife(NodeTable peers) {
        this.peers = peers;
    }

    /** Without a kernel fence, addresses expire this long before the voters' promise ends. Not positive with one. */
    void promiseOutlastsAddressesBy(Duration margin) {
        unserved = margin.isPositive() ? margin : Duration.ZERO;
    }

    void renewed(Renew renew) {
        if (renew.promise().isPositive()) {
            promises.put(renew.session().node(), renew.promise());
        }
    }

    /** Empty if this node has not heard that session. */
    Optional<Silence> silence(SessionId session) {
        Duration promise = promises.get(session.node());
        if (promise == null) {
            return Optional.empty();
        }
        long served = (promise.compareTo(unserved) > 0 ? promise.minus(unserved) : promise).toNanos();
        return peers.of(session.node())
                .filter(last -> last.epoch() == session.epoch())
                .map(last -> new Silence(
                        last.atNanos() + Math.min(last.pace().toNanos() / 2, served), last.atNanos() + served));
    }

    /** When the node lost a segment of the VIP; empty if it has not. */
    Optional<Long> cutOffAt(NodeId node, Vip vip, long now) {
        return SegmentReach.segmentsOf(
                        vip.definition().interfaceChoice(), vip.definition().addresses())
                .stream()
                .flatMap(segment -> peers.segment(segment, node, now).stream())
                .filter(history -> history.reach() == Reach.CUT_OFF)
                .map(history -> history.sinceNanos() - Reach.CUT_OFF_AFTER.toNanos())
                .findFirst();
    }
}
