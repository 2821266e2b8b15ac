package dev.quorumvip.agent.raft.workaround;

import dev.quorumvip.agent.storage.DiskReserve;
import dev.quorumvip.agent.storage.DiskRoom;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.ProtoUtils;

/**
 * Installs a leader's snapshot by Raft's rules, which Ratis 3.3.0 keeps only if the follower's log is shorter.
 *
 * <ul>
 *   <li>A log that has the snapshot's last entry is kept. Any other log is discarded.
 *   <li>A former leader's request changes nothing, and a late one does not bring back former members. Ratis takes the
 *       configuration from every request, also from those that it refuses.
 * </ul>
 *
 * <p>No other request of a peer may run meanwhile.
 */
public final class SnapshotReceiver {
    private final RaftServer raft;

    public SnapshotReceiver(RaftServer raft) {
        this.raft = raft;
    }

    public InstallSnapshotReplyProto install(InstallSnapshotRequestProto piece) throws IOException {
        RaftServer.Division peer = raft.getDivision(
                ProtoUtils.toRaftGroupId(piece.getServerRequest().getRaftGroupId()));
        if (!followsSender(piece)) {
            return answerWithoutConfiguration(piece);
        }
        RaftLog log = peer.getRaftLog();
        TermIndex last = TermIndex.valueOf(piece.getSnapshotChunk().getTermIndex());
        if (log.getLastCommittedIndex() >= last.getIndex()) {
            // A crash may have come between the snapshot and its configuration.
            boolean newer = piece.getLastRaftConfigurationLogEntryProto().getIndex()
                    > peer.getRaftConf().getLogEntryIndex();
            return newer ? raft.installSnapshot(piece) : answerWithoutConfiguration(piece);
        }
        if (log.contains(last)) {
            throw new IOException("the peer is still writing entry " + last.getIndex() + "; its disk may be slow");
        }
        Path group = peer.getRaftStorage().getStorageDir().getRoot().toPath();
        Path raftDirectory = group.resolveSibling("").resolveSibling("");
        DiskReserve.beside(raftDirectory).cover(() -> DiskRoom.require(raftDirectory, piece.getSerializedSize()));
        // These entries conflict with a committed one. Ratis deletes those before them when it has the snapshot.
        IOUtils.getFromFuture(log.truncate(last.getIndex()), () -> "truncating the Raft log");
        InstallSnapshotReplyProto reply = raft.installSnapshot(piece);
        WholeFile.sync(group);
        return reply;
    }

    /** Gives Ratis a heartbeat of the sender. If the log has the snapshot's last entry, that entry is then committed. */
    private boolean followsSender(InstallSnapshotRequestProto piece) throws IOException {
        AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(piece.getServerRequest())
                .setLeaderTerm(piece.getLeaderTerm())
                .setPreviousLog(piece.getSnapshotChunk().getTermIndex())
                .setLeaderCommit(piece.getSnapshotChunk().getTermIndex().getIndex())
                // A peer that waits to be added must not start elections yet.
                .setInitializing(true)
                .build();
        return raft.appendEntries(heartbeat).getResult() != AppendResult.NOT_LEADER;
    }

    private InstallSnapshotReplyProto answerWithoutConfiguration(InstallSnapshotRequestProto piece) throws IOException {
        return raft.installSnapshot(
                piece.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
}
