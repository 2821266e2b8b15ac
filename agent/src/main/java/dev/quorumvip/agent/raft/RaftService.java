package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer.Answer;
import dev.quorumvip.agent.raft.workaround.DurableVote;
import dev.quorumvip.agent.raft.workaround.OneRequestAtATime;
import dev.quorumvip.agent.raft.workaround.SnapshotReceiver;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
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
import org.apache.ratis.server.impl.ElectionRights;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/** Answers other Raft peers. */
final class RaftService {
    private final RaftServer raft;
    private final SnapshotReceiver snapshots;
    private final DurableVote ownVote;
    private final SlowestDisk disks;
    private final Sender others;
    private final OneRequestAtATime turn = new OneRequestAtATime();
    private final Object encoding = new Object();
    private volatile boolean closing;
    private volatile @Nullable ElectionRights rights;

    /** Sends a request to another peer. */
    @FunctionalInterface
    interface Sender {
        RaftClientReply ask(RaftPeer peer, RaftClientRequest request) throws IOException;
    }

    RaftService(RaftServer raft, DurableVote ownVote, SlowestDisk disks, Sender others) {
        this.disks = disks;
        this.others = others;
        this.raft = raft;
        this.ownVote = ownVote;
        this.snapshots = new SnapshotReceiver(raft);
    }

    /** Call it before the server starts. Ratis creates this service before the peer that it serves. */
    void use(ElectionRights ofPeer) {
        rights = ofPeer;
    }

    private ElectionRights rights() {
        return Objects.requireNonNull(rights);
    }

    Map<PeerMethod, Answer> answers() {
        return Map.of(
                PeerMethod.REQUEST_VOTE, this::vote,
                PeerMethod.START_ELECTION, inTurn(this::startElection),
                PeerMethod.APPEND_ENTRIES, inTurn(this::append),
                PeerMethod.INSTALL_SNAPSHOT, inTurn(this::install),
                PeerMethod.ASK_LEADER, this::submit);
    }

    /** Handles a request that may change the term or the vote. */
    @FunctionalInterface
    private interface Handler {
        Message reply(byte[] request) throws IOException, InterruptedException;
    }

    private Answer inTurn(Handler handler) {
        return request -> turn.run(() -> {
            Message reply;
            try {
                reply = handler.reply(request);
            } finally {
                rights().followConfiguration();
            }
            ownVote.sync();
            return disks.withReport(reply);
        });
    }

    private byte[] vote(byte[] request) throws IOException, InterruptedException {
        RequestVoteRequestProto asked = RequestVoteRequestProto.parseFrom(request);
        disks.heard(asked.getServerRequest().getRequestorId(), asked);
        if (!asked.getPreVote()) {
            return inTurn(any -> decide(asked)).to(request);
        }
        // A pre-vote promises nothing, and needs no sync.
        return turn.run(() -> {
            if (ownVote.isBeingWritten()) {
                // This peer has won a pre-vote itself. A second candidate would split the vote.
                throw new IOException("the peer is a candidate, and is still writing its own vote");
            }
            return disks.withReport(decide(asked));
        });
    }

    private Message decide(RequestVoteRequestProto asked) throws IOException {
        rights().allowVote();
        return raft.requestVote(asked);
    }

    private Message startElection(byte[] request) throws IOException {
        return raft.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(request));
    }

    private Message append(byte[] request) throws IOException, InterruptedException {
        AppendEntriesRequestProto asked = AppendEntriesRequestProto.parseFrom(request);
        return get(raft.appendEntriesAsync(disks.heard(asked.getServerRequest().getRequestorId(), asked)));
    }

    private Message install(byte[] piece) throws IOException {
        if (closing) {
            throw new IOException("this peer is closing");
        }
        return snapshots.install(InstallSnapshotRequestProto.parseFrom(piece));
    }

    /** Takes no turn: it waits for a commit, and Ratis appends a leader's own entries under its lock. */
    private byte[] submit(byte[] request) throws IOException, InterruptedException {
        RaftClientRequest asked = ClientProtoUtils.toRaftClientRequest(RaftClientRequestProto.parseFrom(request));
        RaftPeer leader = leaderToRelayTo(asked);
        RaftClientReply reply = leader == null ? get(raft.submitClientRequestAsync(asked)) : others.ask(leader, asked);
        // Encoding copies the answer, which may be the whole state.
        synchronized (encoding) {
            return disks.withReport(ClientProtoUtils.toRaftClientReplyProto(reply));
        }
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
