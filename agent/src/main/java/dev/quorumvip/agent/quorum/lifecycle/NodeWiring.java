package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import java.util.UUID;

/** The parts of the agent that a {@link LifecycleMachine} starts and notifies. Calls run on the agent's loop. */
public interface NodeWiring<M extends RunningMember> {
    /** Creates the member without starting it. While it has no replica, it saves the definitions that the leader sends. */
    M newMember(UUID clusterId, VoterSet voters, RunningMember.Owner owner);

    /** Called when this node starts acting as a member. */
    void admitted();

    /** Called when the agent stops without having been a member. */
    void stoppedOutside();

    void leadershipSeen(Leadership leadership);

    /** A datagram of another cluster was dropped. */
    void otherClusterSeen();
}
