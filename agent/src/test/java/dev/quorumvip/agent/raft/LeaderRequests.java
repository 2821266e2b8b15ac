package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.testkit.Snapshots;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/** Builds the requests of a test that plays the leaders of one real follower. */
final class LeaderRequests {
    static final Command CHANGES_NOTHING = new Command.DeleteVip("none");

    private static final NodeId LEADER = new NodeId(2);

    private final TestPeer follower;
    private final RaftMember other;
    private long calls;

    LeaderRequests(TestPeer follower) {
        this(follower, new RaftMember(follower.member.address(), 1));
    }

    /** @param other where the follower calls the other peers */
    LeaderRequests(TestPeer follower, RaftMember other) {
        this.follower = follower;
        this.other = other;
    }

    /** The first two entries of a log: the group, and the founding of the cluster. */
    AppendEntriesRequestProto founding() {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(1)
                .addEntries(group(1, 0))
                .addEntries(entry(1, 1, follower.found()))
                .build();
    }

    /** @param committed the entry that the new ones follow */
    AppendEntriesRequestProto append(long term, TermIndexProto committed, LogEntryProto... entries) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(term)
                .setLeaderCommit(committed.getIndex())
                .setPreviousLog(committed)
                .addAllEntries(List.of(entries))
                .build();
    }

    /** @param last the last entry that the candidate has */
    RequestVoteRequestProto vote(long term, TermIndexProto last) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(header())
                .setCandidateTerm(term)
                .setCandidateLastEntry(last)
                .build();
    }

    /** A snapshot of the founded cluster, in one piece. Like every piece, it names the leader's newest group. */
    InstallSnapshotRequestProto snapshot(long term, TermIndexProto last, LogEntryProto group)
            throws NoSuchAlgorithmException {
        byte[] state =
                Snapshots.of(ClusterState.unfounded().apply(follower.found()).state());
        FileChunkProto.Builder file = FileChunkProto.newBuilder()
                .setFilename("sm/" + SimpleStateMachineStorage.getSnapshotFileName(last.getTerm(), last.getIndex()))
                .setData(ByteString.copyFrom(state))
                .setFileDigest(
                        ByteString.copyFrom(MessageDigest.getInstance("MD5").digest(state)))
                .setDone(true);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header().setCallId(0))
                .setLeaderTerm(term)
                .setLastRaftConfigurationLogEntryProto(group)
                .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setTermIndex(last)
                        .addFileChunks(file)
                        .setDone(true))
                .build();
    }

    /** The entry that makes a group of the follower, the leader and these others. */
    LogEntryProto group(long term, long index, NodeId... others) {
        Map<NodeId, RaftMember> members = new HashMap<>(Map.of(follower.id, follower.member));
        members.put(LEADER, other);
        Arrays.stream(others).forEach(id -> members.put(id, other));
        RaftConfigurationProto.Builder group = RaftConfigurationProto.newBuilder();
        for (RaftPeer peer : RaftPeers.peers(members)) {
            group.addPeers(peer.getRaftPeerProto());
        }
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(group)
                .build();
    }

    /** The joint configuration that removes the follower from its group with the leader. */
    LogEntryProto removal(long term, long index) {
        LogEntryProto both = group(term, index);
        return both.toBuilder()
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addAllOldPeers(both.getConfigurationEntry().getPeersList())
                        .addPeers(RaftPeers.peer(LEADER, other).getRaftPeerProto()))
                .build();
    }

    LogEntryProto entry(long term, long index, Command command) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setLogData(ByteString.copyFrom(LogCodec.encodeEntry(List.of(command))))
                        .setClientId(ByteString.copyFrom(new byte[16]))
                        .setCallId(index))
                .build();
    }

    static TermIndexProto at(long term, long index) {
        return TermIndexProto.newBuilder().setTerm(term).setIndex(index).build();
    }

    private RaftRpcRequestProto.Builder header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeers.id(LEADER, 1).toByteString())
                .setReplyId(
                        RaftPeers.id(follower.id, follower.member.incarnation()).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(TestPeer.CLUSTER)))
                .setCallId(calls++);
    }
}
