package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The disk, the Raft peer and the process of a {@link LifecycleMachine}. Calls and callbacks run on the agent's loop. */
public interface NodeHost {
    /** As on disk when the agent started. */
    Optional<Membership> membership();

    /** As on disk when the agent started. */
    Optional<RecoveryRecord> recovery();

    /** The node that ran in this data directory before, if it belonged to a cluster. */
    Optional<NodeId> former();

    /** The instruction that the node was given before a restart. */
    Optional<Instruction> instruction();

    FoundingRecord foundingPromise();

    /** The longest promise that this node has ever given as a voter. */
    long longestPromiseNanos();

    /** Writes the record, after those before it. Runs {@code then} once it is on disk. */
    void write(RecoveryRecord record, Runnable then);

    /** Saves the state of a replica that is about to be deleted. */
    void saveDefinitions(UUID clusterId, Applied applied);

    /** Reads the newest definitions on disk, after all that were saved before. */
    CompletableFuture<Optional<SavedDefinitions>> readDefinitions(Membership membership);

    /**
     * Starts a Raft peer. It replaces the former one, even if that is still starting.
     *
     * @param founds whether the peer has to begin a new log, unless it has one
     */
    void startPeer(Membership membership, boolean founds, Runnable started);

    void stopPeer();

    /** Tells the peer where to send proposals. */
    void useVoters(VoterSet voters);

    /** False if a running member's Raft port is known to be blocked. */
    boolean raftPortsAreOpen();

    /** The cluster has at least this level. */
    void levelSeen(FeatureLevel level);

    UUID newClusterId();

    /** Starts the agent again, once the peer has stopped and all writes have ended. */
    void restart();

    /** See {@link RunningMember.Owner#notThisNode}. */
    void notThisNode(String why);

    /** See {@link RunningMember.Owner#fault}. */
    void fault(String what, Throwable cause);
}
