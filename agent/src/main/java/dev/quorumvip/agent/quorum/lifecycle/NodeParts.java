package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SortedMap;

/** The parts of an agent that its {@link LifecycleMachine} uses. */
public interface NodeParts {
    NodeId self();

    ClusterAddress address();

    AgentLoop loop();

    InstantSource wallClock();

    Outbox outbox();

    Consensus consensus();

    MembershipStore journal();

    LeaseVoter leaseVoter();

    /** The labels in this node's configuration. */
    SortedMap<String, String> labels();

    /** The promise that this node requests from the voters with each renewal. */
    Duration promise();
}
