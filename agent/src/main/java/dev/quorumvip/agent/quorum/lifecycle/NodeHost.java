package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The disk, the Raft peer and the process of a {@link LifecycleMachine}. Calls and callbacks run on the agent's loop. */
public interface NodeHost {
    /** The membership record that was on disk at startup. */
    Optional<Membership> membership();

    /** The recovery record that was on disk at startup. */
    Optional<RecoveryRecord> recovery();

    /** The generations that were on disk at startup. */
    Generations generations();

    /** The last rollback of this data directory. */
    Optional<RollbackRecord> rollback();

    /** The node that ran in this data directory before, if it belonged to a cluster. */
    Optional<NodeId> former();

    /** The instruction that the node was given before a restart. */
    Optional<Instruction> instruction();

    FoundingRecord foundingPromise();

    /** The longest promise that this node has ever given as a voter. */
    long longestPromiseNanos();

    /** Whether a Raft peer of this node has been started behind the {@link UpgradeGate}. It saves reading the log at each start. */
    boolean hasPassedUpgradeGate();

    /** Writes the record, after all earlier ones. Runs {@code then} once it is on disk. */
    void write(RecoveryRecord record, Runnable then);

    /** Likewise. */
    void write(Generations record, Runnable then);

    /** Likewise. */
    void write(RollbackRecord record, Runnable then);

    /** Saves the state of a replica that is about to be deleted. */
    void saveDefinitions(UUID clusterId, Applied applied);

    /** Reads the newest definitions on disk, after all pending saves have completed. */
    CompletableFuture<Optional<SavedDefinitions>> readDefinitions(Membership membership);

    /**
     * Starts a Raft peer. It replaces the previous peer, even one that is still starting.
     *
     * @param founds whether the peer must initialize a new log if it has none
     */
    void startPeer(Membership membership, boolean founds, Runnable started);

    void stopPeer();

    /** Sets the voters to which the peer sends proposals. */
    void useVoters(VoterSet voters);

    /** False if a running member's Raft port is known to be blocked. */
    boolean raftPortsAreOpen();

    SurveyProbes probes();

    SecretHost secrets();

    /** Whether a Raft peer of this node has ever created a log. */
    boolean hasLog();

    UUID newClusterId();

    /** Restarts the agent, once the peer has stopped and all writes have completed. */
    void restart();

    /** See {@link RunningMember.Owner#notThisNode}. */
    void notThisNode(String why);

    /** See {@link RunningMember.Owner#fault}. */
    void fault(String what, Throwable cause);
}
