package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer.Answer;
import dev.quorumvip.agent.raft.workaround.DurableVote;
import dev.quorumvip.agent.raft.workaround.OneRequestAtATime;
import dev.quorumvip.agent.raft.workaround.SnapshotReceiver;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

/** Answers other Raft peers. */
final class RaftService {
    private final RaftServer raft;
    private final SnapshotReceiver snapshots;
    private final DurableVote ownVote;
    private final Sender others;
    private final OneRequestAtATime turn = new OneRequestAtATime();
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

    Map<PeerMethod, Answer> answers() {
        return Map.of(
                PeerMethod.REQUEST_VOTE, inTurn(this::vote),
                PeerMethod.START_ELECTION, inTurn(this::startElection),
                PeerMethod.APPEND_ENTRIES, inTurn(this::append),
                PeerMethod.INSTALL_SNAPSHOT, inTurn(this::install),
                PeerMethod.ASK_LEADER, this::submit);
    }

    private Answer inTurn(Answer answer) {
        return request -> turn.run(() -> {
            byte[] reply = answer.to(request);
            ownVote.sync();
            return reply;
        });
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
     * configuration later, and 0.1.0 does not start with only one of them.
     */
    void finishInstallation() {
        closing = true;
        turn.awaitEarlier();
    }

    private static <T> T get(CompletableFuture<T> answer) throws IOException, InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw Causes.io(e);
        }
    }
}
