package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.io.IOException;
import java.util.function.BiConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Applies entries again that are in the snapshot that this peer started with. Nothing is decided by them; they tell what
 * happened before the start.
 */
final class EarlierEntries {
    private final SnapshotFiles snapshots;
    private final RaftLog log;

    EarlierEntries(SnapshotFiles snapshots, RaftLog log) {
        this.snapshots = snapshots;
        this.log = log;
    }

    /**
     * Applies the entries up to {@code last}, from the oldest state on that the disk still has.
     *
     * @param entry is told the state before and after each entry
     * @return the entry before the first of them; {@code last} if there are none
     */
    long apply(long last, BiConsumer<ClusterState, Applied> entry) throws IOException {
        if (last < 0) {
            return last;
        }
        try {
            Applied from = oldest(last);
            ClusterState state = from.state();
            for (long index = from.index() + 1; index <= last; index++) {
                LogEntryProto stored = log.get(index);
                if (stored == null) {
                    return last; // deleted just now
                }
                if (stored.hasStateMachineLogEntry()) {
                    ClusterState before = state;
                    state = StoredLog.after(before, stored);
                    byte[] data = stored.getStateMachineLogEntry().getLogData().toByteArray();
                    entry.accept(
                            before,
                            new Applied(
                                    index,
                                    state,
                                    LogCodec.decodeWholeEntry(data).at()));
                }
            }
            return from.index();
        } catch (UnknownEntryException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The oldest state that all entries after it are there for. */
    private Applied oldest(long last) throws IOException, UnknownEntryException {
        long first = log.getStartIndex();
        if (first == 0) {
            return new Applied(-1, ClusterState.unfounded());
        }
        SnapshotFiles.Content content = snapshots.oldestFrom(first - 1);
        return content == null || content.at().getIndex() > last
                ? new Applied(last, ClusterState.unfounded())
                : new Applied(content.at().getIndex(), LogCodec.decodeSnapshot(content.bytes()));
    }
}
