package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.session.SessionClient;
import java.util.concurrent.CompletableFuture;

/** All that a node does while it is a member, as far as its {@link LifecycleMachine} controls it. */
public interface RunningMember {
    /** Events that the agent has to act on. */
    interface Owner {
        long raftIncarnation();

        void voterSetLearned(VoterSet voters);

        /** The cluster has removed this node for good. */
        void removed();

        /**
         * The node that the cluster knows by this id is another one. The agent has to end, and must not be started
         * again.
         */
        void notThisNode(String why);

        /** An internal error. The agent has to remove all addresses and to end. */
        void fault(String what, Throwable cause);
    }

    void start();

    void received(NodeId sender, ClusterAddress from, Message.InCluster message);

    /** A node asks to become a member. */
    void knock(Message.Join join);

    /** New log entries were applied, or the leader has changed. */
    void consensusMoved();

    SessionClient session();

    /** Removes and releases all VIPs. Completes when that is in the log. */
    CompletableFuture<Void> stop();
}
