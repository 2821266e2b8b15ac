package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.state.Vip;
import java.time.Duration;
import java.util.Set;

/**
 * What the leader knows about the nodes besides the log.
 *
 * @param eligible nodes that are alive and can hold VIPs
 * @param leader the node that leads
 * @param wallMillis wall-clock time, which assignments contain for display only
 * @param doubts reasons against single nodes
 */
public record Eligibility(Set<NodeId> eligible, NodeId leader, long wallMillis, Doubts doubts) {
    /** Reasons against assigning a VIP to an eligible node. */
    public interface Doubts {
        /** Whether the node reports that it can serve this VIP now. */
        Ability ability(NodeId node, Vip vip);

        /** By how much the node's priority for this VIP is currently below the defined one, as reported by the node. */
        default int loweredBy(NodeId node, Vip vip) {
            return 0;
        }

        /** How reliably the node has held this VIP before. */
        Trust trust(NodeId node, Vip vip);

        /** Whether the node's link loses many datagrams, and another node's does not. */
        boolean isLossy(NodeId node);

        /** Whether the node is cut off from a segment of this VIP that another node reaches. */
        Reach reach(NodeId node, Vip vip);

        /** For how long the node has been eligible and able to serve this VIP without interruption. */
        Duration eligibleFor(NodeId node, Vip vip);

        /** How old a node's session is, as far as the leader has seen. */
        Duration openFor(SessionId session);

        /** Whether the holder has reported that the VIP is on its interface. */
        boolean arrived(Vip vip);
    }

    /** Whether a node could serve a VIP now. */
    public enum Ability {
        ABLE,
        /**
         * The node's provider program fails. The fault may be the provider's, so the node still gets a VIP that has no
         * holder and no better candidate.
         */
        DOUBTFUL,
        /** Not known yet. The node does not get the VIP, but keeps it if it has it. */
        UNKNOWN,
        UNABLE,
        /** The node cannot attract the VIP's traffic. It is treated like one whose health checks fail. */
        UNADVERTISED,
        /**
         * The node does not have the VIP's interface and does not get the VIP. If it had the VIP, it gives it back by
         * itself.
         */
        NOWHERE,
        /**
         * The node's lease timing is not the one that the VIP needs. It must not hold the VIP, even if no other node
         * can.
         */
        UNSUITED
    }

    /** How reliably a node has held a VIP before. */
    public enum Trust {
        FULL,
        /**
         * The node has lost the VIP several times recently. Other nodes are preferred, and it takes the VIP from no
         * other node.
         */
        LITTLE,
        /** The node has just failed to hold the VIP. It does not get it, even if there is no other node. */
        NONE
    }
}
