package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.agents.AgentPod;
import java.util.Map;
import java.util.Optional;

/** A result that another thread passes to the loop of {@link QuorumWatch}. */
sealed interface Signal {
    /** The agents' Pods have changed. */
    record AgentsChanged() implements Signal {}

    /** An agent answered a question about its cluster. */
    record Stood(AgentPod agent, ClusterStanding standing) implements Signal {}

    /** An agent did not answer. */
    record Silent(AgentPod agent, String why) implements Signal {}

    /** A result of one {@link SourceSession}. It is ignored once that session has ended. */
    sealed interface FromSource extends Signal {
        long session();
    }

    /** The complete state of the source. */
    record Read(long session, NodeStatus status) implements FromSource {}

    /** The state of some VIPs from the source. An empty one no longer exists. */
    record ReadSome(long session, Map<String, Optional<VipStatus>> vips) implements FromSource {}

    /** The source did not answer. */
    record ReadFailed(long session, String why) implements FromSource {}

    /** An event from the source. */
    record Happened(long session, ClusterEvent event) implements FromSource {}

    /** The source's stream of events has ended. */
    record StreamEnded(long session, String why) implements FromSource {}
}
