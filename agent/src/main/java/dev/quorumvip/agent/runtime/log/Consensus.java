package dev.quorumvip.agent.runtime.log;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** A replicated log of {@link Command}s and the {@link ClusterState} that results from them. */
public interface Consensus extends AutoCloseable {
    /** How many commands to propose together. An entry has room for twice as many, even with the longest names. */
    int COMMANDS_TOGETHER = 400;

    /**
     * Commits a batch as one log entry. Completes with one outcome per command, in order, once the leader has applied the entry.
     * Any member can call this, including non-voters.
     *
     * <p>Completes exceptionally with
     *
     * <ul>
     *   <li>{@link NoQuorumException} if no leader committed the entry within the timeout. The entry may still have committed, or
     *       commit later;
     *   <li>{@link LeaderRefusedException} if the leader runs an older version that does not know one of the commands;
     *   <li>{@link dev.quorumvip.agent.model.state.UnknownEntryException} if the entry was committed, but this node cannot decode
     *       the answer;
     *   <li>{@link IllegalArgumentException} if the batch is empty or too large for an entry.
     * </ul>
     */
    CompletableFuture<List<Outcome>> propose(List<Command> commands);

    /** Like {@link #propose(List)}, with a longer timeout. */
    default CompletableFuture<List<Outcome>> propose(List<Command> commands, Duration extraTime) {
        return propose(commands);
    }

    /**
     * Queries the leader. The answer may be stale.
     *
     * <p>Completes exceptionally with {@link NoQuorumException} when no leader answered within the timeout, and with
     * {@link LeaderRefusedException} when the leader's handler failed.
     */
    CompletableFuture<byte[]> query(byte[] question);

    /** The newest state that this node has applied; unfounded if this node has no Raft peer that has applied an entry. */
    Applied applied();

    /** The current leadership, as this node sees it. */
    Leadership leadership();

    /** The peers of the Raft group as this node has applied them; empty if this node runs no peer. */
    SortedMap<NodeId, RaftMember> raftMembers();

    /**
     * Changes the members of the Raft group. Only the leader can do it, and only add or remove one member at a time.
     * Fails with {@link RaftChangeException} if the change is refused or times out, or if this node stops leading.
     */
    CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members);

    /** Transfers leadership to another voter, or completes exceptionally with {@link RaftChangeException}. This moves no VIP. */
    CompletableFuture<Void> transferLeadership(NodeId to);

    /** Steps down as leader. Call when entries no longer commit. */
    void stepDown();

    /**
     * Starts an election if the leader is silent. The peer requests votes as soon as Raft allows, instead of after a random
     * timeout. The other peers refuse if they have heard from the leader.
     *
     * @param turn this peer's additional delay. Each peer has a different one, so that they campaign one at a time
     * @return the delay until the next call
     */
    default Duration succeed(Duration turn) {
        return Duration.ofSeconds(1);
    }

    /**
     * On the leader, sends the heartbeats that are due. After the first call, a peer stays leader only while the calls continue.
     *
     * @return the maximum delay until the next call
     */
    default Duration paceHeartbeats() {
        return Duration.ofSeconds(1);
    }

    /**
     * How long a sync takes on the slowest disk of this node and of the peers that it has recently heard; zero if all are fast.
     * A timeout that covers a commit or an election must grow with it.
     */
    default Duration slowestSync() {
        return Duration.ZERO;
    }

    /** Sets the voters' current addresses, for proposals from a node whose peer is missing or outdated. */
    void useVoters(SortedMap<NodeId, RaftMember> voters);

    /** Reports a voter's answer to a renewal, with its leader and applied index. Raft may count the answer as a heartbeat. */
    default void heard(NodeId voter, NodeId leader, long appliedIndex) {}

    /**
     * Whether this node's peer was removed from the group, according to its own log. This becomes true before
     * {@link Listener#removedFromGroup}, and even before the removal is committed.
     */
    default boolean hasLeftGroup() {
        return false;
    }

    /**
     * Reconnects to a member that is reachable again after an outage. The old connections may stay in backoff for as long again.
     */
    void reachableAgain(NodeId member);

    /**
     * Waits while this node's peer is being started or replaced, because proposals and queries fail immediately until then. Must
     * not be called on the agent's loop.
     */
    default void awaitStart(Duration limit) throws InterruptedException {}

    /** Stops within a bounded time. Idempotent. */
    @Override
    void close();

    /** Stops before the process exits. Waits only for the writes that the next start needs. */
    default void closeForExit() {
        close();
    }

    /**
     * How far the log is applied.
     *
     * @param index the index of the last applied entry, −1 before the first
     * @param state the state after the entry at {@code index}
     */
    record Applied(long index, ClusterState state, Optional<Instant> at) {
        /** Without the time of the entry. */
        public Applied(long index, ClusterState state) {
            this(index, state, Optional.empty());
        }
    }

    /**
     * The leadership as one node sees it.
     *
     * @param leading whether this node is the leader and has applied the first entry of its term
     * @param leader the leader, or null while unknown
     */
    record Leadership(
            boolean leading,
            @org.jspecify.annotations.Nullable NodeId leader,
            long term) {}

    /**
     * A node's peer in the Raft group.
     *
     * @param incarnation the number of the node's peer; a node that has left the group returns with a new one
     */
    record RaftMember(ClusterAddress address, long incarnation) {}

    /** Callbacks into the agent. They are called on the library's threads and must not block. */
    interface Listener {
        /**
         * One entry was applied.
         *
         * @param before the state that it was applied to
         */
        void applied(ClusterState before, Applied now);

        /** The whole state was loaded from a snapshot. There are no individual events for the entries in it. */
        void restored(Applied now);

        void leadershipChanged(Leadership leadership);

        /**
         * The Raft peer cannot continue, for example because the disk is full or the log is damaged. The agent removes
         * its addresses and exits.
         */
        void failed(ConsensusFailure failure);

        /**
         * This node's peer was removed from the group and cannot return. Proposals and queries still reach the voters, and the
         * applied state no longer changes. A new peer needs a new incarnation.
         */
        void removedFromGroup();

        /**
         * Called on the leader to validate a proposal before it becomes a log entry. Returns the reason for rejecting it, or
         * empty. Must not block.
         *
         * @param state the leader's applied state
         */
        default Optional<String> objection(ClusterState state, List<Command> proposal) {
            return Optional.empty();
        }

        /** Called on the leader for the time to store in a new entry. Empty for none. */
        default Optional<Instant> entryTime() {
            return Optional.empty();
        }
    }
}
