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

/** Whether a member can hold a VIP at a given moment, and if not, why. Placement and status share this result. */
public interface Eligibility {

    /** The obstacles that prevent the member from holding any VIP. */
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

    /** All obstacles that prevent the member from holding this VIP. */
    default Set<Obstacle> obstacles(Member member, Vip vip) {
        Set<Obstacle> obstacles = obstacles(member);
        if (!vip.definition().selects(member.name(), member.labels())) {
            List<String> nodes = vip.definition().nodes();
            obstacles.add(
                    nodes.isEmpty() || nodes.contains(member.name()) ? Obstacle.NOT_SELECTED : Obstacle.NOT_LISTED);
        } else if (!obstacles.contains(Obstacle.NOT_LIVE)) {
            reported(member.id(), vip).ifPresent(obstacles::add);
            ofRole(member.id(), vip).ifPresent(obstacles::add);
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

    /** Why the node cannot hold any VIP, based on its renewals and its version. */
    Optional<Obstacle> ofNode(NodeId node);

    /** The obstacle that the node or its observers reported for this VIP, or an obstacle for a missing report. */
    Optional<Obstacle> reported(NodeId node, Vip vip);

    /** The result of the VIP's role check on the node. Meaningful only if the VIP has such a check. */
    RoleReport role(NodeId node, Vip vip);

    /** Why the VIP's role check keeps it off the node; empty if it has no such check. */
    Optional<Obstacle> ofRole(NodeId node, Vip vip);

    /** The reason for the node's recent failure to hold this VIP, if the node is still backing off. */
    Optional<Obstacle> recentFailure(NodeId node, Vip vip);

    SegmentState reach(NodeId node, Vip vip);

    /** The amount by which the node reports its priority for this VIP to be lowered. */
    int loweredBy(NodeId node, Vip vip);

    /** False if the node has lost this VIP several times recently, or cannot write to its disk. */
    boolean isTrusted(NodeId node, Vip vip);

    /** Whether the node's link loses many datagrams, and another node's does not. */
    boolean isLossy(NodeId node);

    /** How long the node has been continuously eligible and able to serve this VIP. */
    Duration eligibleFor(NodeId node, Vip vip);

    /** Whether the VIP's definition is so new that nodes may not have reported on it yet. */
    boolean isNew(Vip vip);

    /** The age of a session, as observed by this node. */
    Duration openFor(SessionId session);

    /** Whether the holder has reported that the VIP is on its interface. */
    boolean arrived(Vip vip);
}
