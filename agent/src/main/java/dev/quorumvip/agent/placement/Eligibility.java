package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.api.Obstacle;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Whether a member can hold a VIP at one moment, and why not. The placement and the status use the same answer. */
public interface Eligibility {

    /** What keeps the member from holding any VIP. */
    default Set<Obstacle> obstacles(Member member) {
        Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
        (member.open() ? ofNode(member.id()) : Optional.of(Obstacle.NOT_LIVE)).ifPresent(obstacles::add);
        if (member.leaving()) {
            obstacles.add(Obstacle.LEAVING);
        }
        if (member.drained()) {
            obstacles.add(Obstacle.DRAINED);
        }
        return obstacles;
    }

    /** All reasons against the member as the holder of this VIP. */
    default Set<Obstacle> obstacles(Member member, Vip vip) {
        Set<Obstacle> obstacles = obstacles(member);
        if (!vip.definition().selects(member.name(), member.labels())) {
            List<String> nodes = vip.definition().nodes();
            obstacles.add(
                    nodes.isEmpty() || nodes.contains(member.name()) ? Obstacle.NOT_SELECTED : Obstacle.NOT_LISTED);
        } else if (!obstacles.contains(Obstacle.NOT_LIVE)) {
            reported(member.id(), vip).ifPresent(obstacles::add);
            recentFailure(member.id(), vip).ifPresent(obstacles::add);
            switch (reach(member.id(), vip)) {
                case CUT_OFF -> obstacles.add(Obstacle.CUT_OFF);
                case ISOLATED -> obstacles.add(Obstacle.ISOLATED);
                case UNKNOWN -> obstacles.add(Obstacle.REACH_UNKNOWN);
                case CONNECTED, UNSURE -> {}
            }
        }
        return obstacles;
    }

    /** Why the node can hold no VIP, by its renewals and its release. */
    Optional<Obstacle> ofNode(NodeId node);

    /** Why the node cannot serve this VIP by its own report, or that this report is missing. */
    Optional<Obstacle> reported(NodeId node, Vip vip);

    /** How an attempt to hold this VIP has just failed, if the node must wait before the next one. */
    Optional<Obstacle> recentFailure(NodeId node, Vip vip);

    SegmentState reach(NodeId node, Vip vip);

    /** By how much the node's priority for this VIP is below the defined one, as reported by the node. */
    int loweredBy(NodeId node, Vip vip);

    /** Whether the node has not lost this VIP several times recently. */
    boolean isTrusted(NodeId node, Vip vip);

    /** Whether the node's link loses many datagrams, and another node's does not. */
    boolean isLossy(NodeId node);

    /** For how long the node has been eligible and able to serve this VIP without interruption. */
    Duration eligibleFor(NodeId node, Vip vip);

    /** Whether the VIP's definition is so new that nodes may not have reported on it yet. */
    boolean isNew(Vip vip);

    /** How old a node's session is, as far as this node has seen. */
    Duration openFor(SessionId session);

    /** Whether the holder has reported that the VIP is on its interface. */
    boolean arrived(Vip vip);
}
