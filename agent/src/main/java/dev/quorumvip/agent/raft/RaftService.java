package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.raft.grpc.GrpcMethod;
import dev.quorumvip.agent.raft.grpc.GrpcServer.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Answers other Raft peers. The methods are those of Ratis' {@code Grpc.proto}, which the first release uses.
 *
 * <p>Ratis gets one request at a time: the next one waits until this one is answered. Ratis 3.3.0 checks entries under its
 * lock, but appends them after it has released the lock. If requests overlap, a committed entry can get lost. A follower
 * may vote for a candidate that lacks an entry, and then acknowledge that entry. Or it acknowledges entries that were sent
 * again while it still writes them.
 */
final class RaftService {
    private static final String PEERS = "/ratis.grpc.RaftServerProtocolService/";
    static final GrpcMethod REQUEST_VOTE = new GrpcMethod(PEERS + "requestVote", false);
    static final GrpcMethod START_ELECTION = new GrpcMethod(PEERS + "startLeaderElection", false);
    static final GrpcMethod APPEND_ENTRIES = new GrpcMethod(PEERS + "appendEntries", true);
    static final GrpcMethod INSTALL_SNAPSHOT = new GrpcMethod(PEERS + "installSnapshot", true);
    static final GrpcMethod ASK_LEADER = new GrpcMethod("/ratis.grpc.RaftClientProtocolService/unordered", true);

    /** For earlier requests. Each is a write of some kilobytes, perhaps by code that runs for the first time. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    private final RaftServer raft;
    private final SnapshotReceiver snapshots;
    private final DurableVote ownVote;
    private final Sender others;
    private final Semaphore turn = new Semaphore(1, true);
    private volatile boolean closing;

    /** Sends a request to another peer. */
    @FunctionalInterface
    interface Sender {
        RaftClientReply ask(RaftPeer peer, RaftClientRequest request) throws IOException;
    }

    RaftService(RaftServer raft, DurableVote ownVote, Sender others) {
        this.others = others;
        this.raft = raft;
        this.ownVote = ownVote;
        this.snapshots = new SnapshotReceiver(raft);
    }

    /** By the paths of the methods. */
    Map<String, Answer> answers() {
        return Map.of(
                REQUEST_VOTE.path(), inTurn(this::vote),
                START_ELECTION.path(), inTurn(this::startElection),
                APPEND_ENTRIES.path(), inTurn(this::append),
                INSTALL_SNAPSHOT.path(), inTurn(this::install),
                ASK_LEADER.path(), this::submit);
    }

    private Answer inTurn(Answer answer) {
        return request -> {
            if (!awaitTurn()) {
                throw new IOException("this peer is still busy with an earlier request; its disk may be slow");
            }
            try {
                byte[] reply = answer.to(request);
                ownVote.sync();
                return reply;
            } finally {
                turn.release();
            }
        };
    }

    private boolean awaitTurn() throws InterruptedException {
        return turn.tryAcquire(WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private byte[] vote(byte[] request) throws IOException {
        return raft.requestVote(RequestVoteRequestProto.parseFrom(request)).toByteArray();
    }

    private byte[] startElection(byte[] request) throws IOException {
        return raft.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(request))
                .toByteArray();
    }

    private byte[] append(byte[] request) throws IOException, InterruptedException {
        return get(raft.appendEntriesAsync(AppendEntriesRequestProto.parseFrom(request)))
                .toByteArray();
    }

    private byte[] install(byte[] piece) throws IOException {
        if (closing) {
            throw new IOException("this peer is closing");
        }
        return snapshots.install(InstallSnapshotRequestProto.parseFrom(piece)).toByteArray();
    }

    /** Takes no turn: it waits for a commit, and Ratis appends a leader's own entries under its lock. */
    private byte[] submit(byte[] request) throws IOException, InterruptedException {
        RaftClientRequest asked = ClientProtoUtils.toRaftClientRequest(RaftClientRequestProto.parseFrom(request));
        RaftPeer leader = leaderToRelayTo(asked);
        RaftClientReply reply = leader == null ? get(raft.submitClientRequestAsync(asked)) : others.ask(leader, asked);
        return ClientProtoUtils.toRaftClientReplyProto(reply).toByteArray();
    }

    /**
     * A node that cannot reach the leader sends its request here, but addresses it to the leader. The peer that it is
     * addressed to never passes it on, so it cannot go in circles.
     */
    private @Nullable RaftPeer leaderToRelayTo(RaftClientRequest request) throws IOException {
        RaftPeerId addressee = request.getServerId();
        if (addressee.equals(raft.getId())) {
            return null;
        }
        RaftServer.Division peer = raft.getDivision(request.getRaftGroupId());
        return addressee.equals(peer.getInfo().getLeaderId())
                ? peer.getRaftConf().getPeer(addressee)
                : null;
    }

    /**
     * Waits for a snapshot that is being installed, and refuses others. Ratis writes the snapshot first and its
     * configuration later, and the first release does not start with only one of them.
     */
    void finishInstallation() {
        closing = true;
        try {
            if (awaitTurn()) {
                turn.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static <T> T get(CompletableFuture<T> answer) throws IOException, InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw Causes.io(e);
        }
    }
}
