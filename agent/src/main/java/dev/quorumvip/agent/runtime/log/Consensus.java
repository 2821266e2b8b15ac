package dev.quorumvip.agent.runtime.log;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** A replicated log of {@link Command}s and the {@link ClusterState} that results from them. */
public interface Consensus extends AutoCloseable {
    /** How many commands to propose together. An entry has room for twice as many, with the longest names. */
    int COMMANDS_TOGETHER = 400;

    /**
     * Commits a batch as one log entry and completes with one outcome for each command, in order, once it is applied by
     * the leader. Any member can call it, voter or not.
     *
     * <p>Completes exceptionally with {@link NoQuorumException} when no leader committed it within the time-out; it may
     * commit all the same, then or later. With {@link LeaderRefusedException} when the leader does not know a command
     * in it, being of an older version; with {@link dev.quorumvip.agent.model.state.UnknownEntryException} when it was
     * committed and this node does not know the answer. With {@link IllegalArgumentException} if it is empty or larger
     * than an entry may be.
     */
    CompletableFuture<List<Outcome>> propose(List<Command> commands);

    /**
     * Asks the leader. Its answer may be stale.
     *
     * <p>Completes exceptionally with {@link NoQuorumException} when no leader answered within the time-out, and with
     * {@link LeaderRefusedException} when its handler failed.
     */
    CompletableFuture<byte[]> query(byte[] question);

    /**
     * The newest state that this node has applied; unfounded where this node runs no Raft peer that has applied
     * anything.
     */
    Applied applied();

    /** Who leads, as this node sees it. */
    Leadership leadership();

    /** The peers of the Raft group as this node has applied them; empty where it runs none. */
    SortedMap<NodeId, RaftMember> raftMembers();

    /**
     * Changes the members of the Raft group. Only the leader can do it, and only add or remove one member at a time.
     * Fails with {@link RaftChangeException} if the change is refused or times out, or if this node stops leading.
     */
    CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members);

    /**
     * Hands leadership to another voter, or completes exceptionally with {@link RaftChangeException}. This moves no
     * VIP.
     */
    CompletableFuture<Void> transferLeadership(NodeId to);

    /** Gives up leadership. Call it when entries no longer commit. */
    void stepDown();

    /**
     * Has this node lead in the place of a silent leader. It asks the other peers for their votes as soon as Raft allows it,
     * instead of after a random time. They refuse if they have heard the leader.
     *
     * @param turn how long this peer waits after that. Each peer waits for another time, so that they ask one by one
     * @return when to call this again
     */
    default Duration succeed(Duration turn) {
        return Duration.ofSeconds(1);
    }

    /**
     * Has a leader send the heartbeats that are due. After the first call, a peer leads only while the calls go on.
     *
     * @return when to call this again at the latest
     */
    default Duration paceHeartbeats() {
        return Duration.ofSeconds(1);
    }

    /**
     * Tells the client side where the voters are now, for proposals from a node that runs no peer, or an outdated one.
     */
    void useVoters(SortedMap<NodeId, RaftMember> voters);

    /**
     * A voter has just answered a renewal, and said who leads and how far it has applied the log. Raft may count that as a
     * heartbeat.
     */
    default void heard(NodeId voter, NodeId leader, long appliedIndex) {}

    /**
     * Whether this node's peer was removed from the group, as its own log says. That is known before
     * {@link Listener#removedFromGroup}.
     */
    default boolean hasLeftGroup() {
        return false;
    }

    /**
     * Makes new connections to a member that can be reached again after a pause. The old ones may wait as long again
     * before they send.
     */
    void reachableAgain(NodeId member);

    /**
     * Waits while this node's peer is being started or replaced, because proposals and queries fail at once until then.
     * Never call it on the agent's loop.
     */
    default void awaitStart(Duration limit) throws InterruptedException {}

    /** Stops within a limited time. It may be called more than once. */
    @Override
    void close();

    /** Stops when the process ends. It waits only for what must be on disk for the next start. */
    default void closeForExit() {
        close();
    }

    /**
     * How far the log is applied.
     *
     * @param index of the last entry applied, −1 before the first
     * @param state after the entry at {@code index}
     */
    record Applied(long index, ClusterState state) {}

    /**
     * Who leads, as one node sees it.
     *
     * @param leading this node is leader and has applied the first entry of its term
     * @param leader who leads, null while unknown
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

    /** Events for the agent. They are called on the library's threads and must not block. */
    interface Listener {
        /**
         * One entry was applied.
         *
         * @param before the state that it was applied to
         */
        void applied(ClusterState before, Applied now);

        /** The whole state was loaded from a snapshot. There are no single events for the entries in it. */
        void restored(Applied now);

        void leadershipChanged(Leadership leadership);

        /**
         * The Raft peer cannot continue, for example because the disk is full or the log is damaged. The agent removes
         * its addresses and exits.
         */
        void failed(ConsensusFailure failure);

        /**
         * This node's peer was removed from the group and cannot return. Proposals and queries still reach the voters,
         * and the applied state stays as it is. A new peer needs a new incarnation.
         */
        void removedFromGroup();

        /**
         * Asks the leader whether a proposal may become a log entry. Returns the reason against it, or empty. It must
         * answer immediately.
         *
         * @param state what the leader has applied
         */
        default Optional<String> objection(ClusterState state, List<Command> proposal) {
            return Optional.empty();
        }
    }
}
