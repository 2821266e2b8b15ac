package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.RaftChangeException;
import dev.quorumvip.agent.runtime.log.RaftChangeException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes that only the leader can make: to the group's peers, and to who leads. */
final class GroupChanges implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GroupChanges.class);

    /** Ratis itself gives up a new peer that does not answer, but may notice it this much later. */
    private static final Duration ENDED_BY_RATIS = Duration.ofSeconds(3);

    /** A new peer syncs twice for each term in the log. If that takes longer, the next attempt continues from there. */
    private static final int CHANGE_SYNCS = 40;

    /** The successor writes the last entry (2) and its vote (2), this peer votes (2), and the new term reaches it (2). */
    private static final int TRANSFER_SYNCS = 8;

    private final LocalPeer local;
    private final RaftGroupId group;
    private final Duration timeout;
    private final Duration transferTimeout;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    // Ratis handles some of these calls on the caller's thread and may wait for locks.
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Threads.task("raft-change").factory());

    GroupChanges(RatisConfig config, LocalPeer local) {
        this.local = local;
        this.group = LocalPeer.groupOf(config);
        this.timeout = config.timing().membership();
        this.transferTimeout = config.timing().transfer();
    }

    CompletableFuture<Void> changeMembers(SortedMap<NodeId, RaftMember> members) {
        List<RaftPeer> next = RaftPeers.peers(members);
        List<RaftPeerId> nextIds = next.stream().map(RaftPeer::getId).toList();
        List<RaftPeerId> difference = new ArrayList<>(nextIds);
        for (RaftPeer peer : local.peers()) {
            if (!difference.remove(peer.getId())) {
                difference.add(peer.getId());
            }
        }
        if (next.isEmpty() || difference.size() > 1) {
            return CompletableFuture.failedFuture(new RaftChangeException(
                    Reason.REFUSED,
                    "only one Raft peer can change at a time, but this request changes " + difference,
                    null));
        }
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInNewConf(next)
                .build();
        SetConfigurationRequest request =
                new SetConfigurationRequest(clientId, local.id(), group, callIds.incrementAndGet(), arguments);
        CompletableFuture<Void> done =
                run(() -> local.server().setConfigurationAsync(request), timeout.plus(ENDED_BY_RATIS), CHANGE_SYNCS);
        var unused = done.exceptionally(failure -> {
            if (failure instanceof RaftChangeException change) {
                beginAnew(change, difference);
            }
            return null;
        });
        return done;
    }

    /**
     * Clears the way for the next attempt: a new peer's connections may be broken. And while a change does not end, Ratis
     * refuses all others. A change never ends if one of Ratis' own assertions has failed during it. The next leader knows
     * nothing of that change.
     */
    private void beginAnew(RaftChangeException failure, List<RaftPeerId> changed) {
        Reason reason = failure.reason();
        boolean stuck = reason == Reason.TIMED_OUT || failure.getCause() instanceof IllegalStateException;
        if (stuck && local.info().isLeader()) {
            log.atWarn()
                    .addKeyValue("peers", CommaList.of(changed))
                    .log("a Raft membership change is stuck: stepping down, so that the next leader can retry it");
            var unused = stepDown();
        }
        if (reason == Reason.TIMED_OUT || reason == Reason.NOT_CAUGHT_UP) {
            changed.forEach(local.rpc()::reconnect);
        }
    }

    CompletableFuture<Void> transferTo(NodeId node) {
        RaftPeer to = local.peerOf(node).orElse(null);
        if (to == null) {
            return CompletableFuture.failedFuture(
                    new RaftChangeException(Reason.REFUSED, "node " + node + " is not in the Raft group", null));
        }
        CompletableFuture<Void> done = run(
                () -> local.server().transferLeadershipAsync(transfer(to.getId())), transferTimeout, TRANSFER_SYNCS);
        var unused = done.exceptionally(failure -> {
            giveUpTransfer(failure);
            return null;
        });
        return done;
    }

    /**
     * A transfer that has failed ends with an election, because of two bugs of Ratis 3.3.0.
     *
     * <ul>
     *   <li>If it fails before it has begun, it stays pending, and the leader refuses all proposals from then on.
     *   <li>If it is only late, the leader must not take another entry, so Ratis gets a longer time-out than ours. The
     *       successor would lack that entry and could not win. While a third peer is silent, it would ask for votes again
     *       and again, and each request restarts the election time-out of the only peer that can win.
     * </ul>
     */
    private void giveUpTransfer(Throwable failure) {
        if (local.info().isLeader()) {
            log.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("leadership transfer failed: stepping down, so that the cluster accepts writes again");
            var unused = stepDown();
        }
    }

    CompletableFuture<Void> stepDown() {
        return run(() -> local.server().transferLeadershipAsync(transfer(null)), timeout, TRANSFER_SYNCS);
    }

    private TransferLeadershipRequest transfer(@Nullable RaftPeerId to) {
        return new TransferLeadershipRequest(
                clientId,
                local.id(),
                group,
                callIds.incrementAndGet(),
                to,
                timeout.plus(SlowestDisk.longest(TRANSFER_SYNCS)).toMillis());
    }

    private interface Change {
        CompletableFuture<RaftClientReply> start() throws IOException;
    }

    private CompletableFuture<Void> run(Change change, Duration limit, int syncs) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    RaftClientReply reply = local.disks().await(change.start(), limit, syncs);
                    if (reply.isSuccess()) {
                        done.complete(null);
                    } else {
                        done.completeExceptionally(failure(reply.getException()));
                    }
                } catch (TimeoutException e) {
                    done.completeExceptionally(new RaftChangeException(
                            Reason.TIMED_OUT,
                            "not finished within "
                                    + local.disks().extend(limit, syncs).toMillis() + " ms",
                            e));
                } catch (InterruptedException e) {
                    done.completeExceptionally(new RaftChangeException(
                            Reason.NOT_LEADER, "the Raft peer was closed during the change", e));
                } catch (ExecutionException | IOException | RuntimeException e) {
                    done.completeExceptionally(failure(Causes.of(e)));
                }
            });
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(new RaftChangeException(Reason.NOT_LEADER, "the Raft peer is closed", e));
        }
        return done;
    }

    private static RaftChangeException failure(Throwable e) {
        Reason reason = switch (e) {
            case NotLeaderException x -> Reason.NOT_LEADER;
            case LeaderNotReadyException x -> Reason.NOT_LEADER;
            case LeaderSteppingDownException x -> Reason.NOT_LEADER;
            case ServerNotReadyException x -> Reason.NOT_LEADER;
            case ReconfigurationInProgressException x -> Reason.IN_PROGRESS;
            case ReconfigurationTimeoutException x -> Reason.NOT_CAUGHT_UP;
            default -> Reason.REFUSED;
        };
        return new RaftChangeException(reason, Causes.withoutPeer(e), e);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
