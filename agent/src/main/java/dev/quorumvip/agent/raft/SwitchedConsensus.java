package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes calls on to the current consensus. There is none before the node belongs to a cluster, and while its Raft peer
 * is being replaced.
 */
public final class SwitchedConsensus implements Consensus {
    private static final Applied NOTHING = new Applied(0, ClusterState.unfounded());
    private static final Leadership NOBODY = new Leadership(false, null, 0);

    private volatile @Nullable Consensus current;
    private volatile CountDownLatch starting = new CountDownLatch(0);

    /** Says that another consensus is being started. Call it before the current one is taken away. */
    public void expectNext() {
        if (starting.getCount() == 0) {
            starting = new CountDownLatch(1);
        }
    }

    /** Replaces the current consensus. Whoever started the former one closes it. */
    public void use(@Nullable Consensus next) {
        current = next;
        if (next != null) {
            starting.countDown();
        }
    }

    @Override
    public void awaitStart(Duration limit) throws InterruptedException {
        var unused = starting.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    public boolean inUse() {
        return current != null;
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(List<Command> commands) {
        return propose(commands, Duration.ZERO);
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(List<Command> commands, Duration extraTime) {
        Consensus consensus = current;
        return consensus == null ? none() : consensus.propose(commands, extraTime);
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] question) {
        Consensus consensus = current;
        return consensus == null ? none() : consensus.query(question);
    }

    @Override
    public Applied applied() {
        Consensus consensus = current;
        return consensus == null ? NOTHING : consensus.applied();
    }

    @Override
    public Leadership leadership() {
        Consensus consensus = current;
        return consensus == null ? NOBODY : consensus.leadership();
    }

    @Override
    public SortedMap<NodeId, RaftMember> raftMembers() {
        Consensus consensus = current;
        return consensus == null ? new TreeMap<>() : consensus.raftMembers();
    }

    @Override
    public CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members) {
        Consensus consensus = current;
        return consensus == null ? none() : consensus.changeRaftMembers(members);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(NodeId to) {
        Consensus consensus = current;
        return consensus == null ? none() : consensus.transferLeadership(to);
    }

    @Override
    public void stepDown() {
        Consensus consensus = current;
        if (consensus != null) {
            consensus.stepDown();
        }
    }

    @Override
    public Duration succeed(Duration turn) {
        Consensus consensus = current;
        return consensus == null ? Consensus.super.succeed(turn) : consensus.succeed(turn);
    }

    @Override
    public Duration paceHeartbeats() {
        Consensus consensus = current;
        return consensus == null ? Consensus.super.paceHeartbeats() : consensus.paceHeartbeats();
    }

    @Override
    public Duration slowestSync() {
        Consensus consensus = current;
        return consensus == null ? Duration.ZERO : consensus.slowestSync();
    }

    @Override
    public void useVoters(SortedMap<NodeId, RaftMember> voters) {
        Consensus consensus = current;
        if (consensus != null) {
            consensus.useVoters(voters);
        }
    }

    @Override
    public void heard(NodeId voter, NodeId leader, long appliedIndex) {
        Consensus consensus = current;
        if (consensus != null) {
            consensus.heard(voter, leader, appliedIndex);
        }
    }

    @Override
    public boolean hasLeftGroup() {
        Consensus consensus = current;
        return consensus != null && consensus.hasLeftGroup();
    }

    @Override
    public void reachableAgain(NodeId member) {
        Consensus consensus = current;
        if (consensus != null) {
            consensus.reachableAgain(member);
        }
    }

    /** Call it when the process ends. */
    @Override
    public void close() {
        Consensus consensus = current;
        current = null;
        if (consensus != null) {
            consensus.closeForExit();
        }
    }

    private <T> CompletableFuture<T> none() {
        return CompletableFuture.failedFuture(NoQuorumException.notSent(
                starting.getCount() > 0
                        ? "this node's Raft peer is starting: try again"
                        : "this node belongs to no cluster yet"));
    }
}
