package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.session.SessionClient;
import java.util.concurrent.CompletableFuture;

/** A running member, as its {@link LifecycleMachine} sees it. */
public interface RunningMember {
    /** Events that the agent has to act on. */
    interface Owner {
        long raftIncarnation();

        void voterSetLearned(VoterSet voters);

        /** The cluster has removed this node permanently. */
        void removed();

        /** That voter's log has a later session of this node than this node's disk. The node must stop immediately. */
        void rolledBack(ClusterAddress witness);

        /** The cluster knows a different node by this id. The agent must exit, and must not be restarted. */
        void notThisNode(String why);

        /** Reports an internal error. The agent must remove all addresses and exit. */
        void fault(String what, Throwable cause);
    }

    void start();

    void received(NodeId sender, ClusterAddress from, Message.InCluster message);

    /** Handles a join request. */
    void knock(Message.Join join);

    /** Called when log entries have been applied or the leader has changed. */
    void consensusMoved();

    SessionClient session();

    /** The newest replicated state that this member knows, from its replica or from the leader. */
    ClusterState newestState();

    /** The feature level that every member supports, as far as this node knows. */
    FeatureLevel level();

    /** Removes and releases all VIPs. Completes when the releases are committed. */
    CompletableFuture<Void> stop();

    /** Whether {@link #stop} has shown that the cluster manages without this node's vote. */
    boolean isDispensable();
}
