package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.LeaderRefusedException;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The current requests to the leader. Each is a {@link LeaderCall} on a virtual thread, and their number is limited.
 */
final class LeaderCalls implements AutoCloseable {
    /** More than the agent ever needs at the same time, and few enough for the memory of a small machine. */
    static final int IN_FLIGHT_MAX = 256;

    final RaftGroupId group;
    final ClientId clientId = ClientId.randomId();
    final LocalPeer local;
    final Duration timeout;
    final Duration attemptTimeout;
    final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Threads.task("raft-call").factory());

    private final AtomicLong callIds = new AtomicLong();
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
    private volatile List<RaftPeer> voters;

    /** The peer that answered last. The next call starts with it. */
    volatile @Nullable RaftPeer lastLeader;

    LeaderCalls(RatisConfig config, LocalPeer local) {
        this.group = LocalPeer.groupOf(config);
        this.local = local;
        this.timeout = config.timing().proposal();
        // Longer than a commit takes in a healthy group, short enough for several attempts.
        this.attemptTimeout = config.timing().electionMax().multipliedBy(3);
        this.voters = RaftPeers.peers(config.voters());
    }

    void useVoters(SortedMap<NodeId, RaftMember> next) {
        voters = RaftPeers.peers(next);
    }

    /** The leader that the local peer follows, which may be itself; null if it knows none or is not in the group. */
    @Nullable
    RaftPeerId seenLeader() {
        return local.isInGroup() ? local.info().getLeaderId() : null;
    }

    /** All peers that may lead, as far as this node knows. */
    Map<RaftPeerId, RaftPeer> known() {
        Map<RaftPeerId, RaftPeer> known = new LinkedHashMap<>();
        local.peers().forEach(p -> known.put(p.getId(), p));
        voters.forEach(p -> known.put(p.getId(), p));
        return known;
    }

    /** Reads the leader's answer. */
    @FunctionalInterface
    interface Reader<T> {
        T read(byte[] answer) throws UnknownEntryException;
    }

    /**
     * Completes with the leader's answer, or with {@link NoQuorumException}, {@link LeaderRefusedException}, or what
     * {@code reader} throws.
     */
    <T> CompletableFuture<T> call(RaftClientRequest.Type type, byte[] content, Duration extraTime, Reader<T> reader) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!inFlight.tryAcquire()) {
            answer.completeExceptionally(NoQuorumException.notSent(
                    IN_FLIGHT_MAX + " requests are already waiting for the leader, so this request was not sent"));
            return answer;
        }
        LeaderCall call = new LeaderCall(
                this, type, Message.valueOf(ByteString.copyFrom(content)), callIds.incrementAndGet(), extraTime);
        try {
            threads.execute(() -> complete(answer, call, reader));
        } catch (RejectedExecutionException e) {
            inFlight.release();
            answer.completeExceptionally(new NoQuorumException("this node's Raft peer has been shut down", e));
        }
        return answer;
    }

    private <T> void complete(CompletableFuture<T> answer, LeaderCall call, Reader<T> reader) {
        try {
            T value = reader.read(call.untilAnswered());
            inFlight.release();
            answer.complete(value);
        } catch (NoQuorumException | LeaderRefusedException | UnknownEntryException | RuntimeException e) {
            inFlight.release();
            answer.completeExceptionally(e);
        } catch (InterruptedException e) {
            inFlight.release();
            answer.completeExceptionally(new NoQuorumException(
                    "this node's Raft peer stopped before the leader answered; the change may still take effect", e));
        }
    }

    /** Waits until no request is under way, or the time is up. */
    void awaitAnswers(Duration limit) throws InterruptedException {
        if (inFlight.tryAcquire(IN_FLIGHT_MAX, limit.toNanos(), TimeUnit.NANOSECONDS)) {
            inFlight.release(IN_FLIGHT_MAX);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
