package dev.quorumvip.agent.raft.workaround;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Makes this peer's term and vote survive a loss of power. Ratis 3.3.0 writes them to a new file and renames it, but does not
 * sync the directory. The old file could come back, and the peer would vote twice in one term.
 */
public final class DurableVote {
    private final RaftServer raft;
    private final RaftGroupId group;
    private volatile @Nullable RaftStorageMetadata onDisk;

    public DurableVote(RaftServer raft, RaftGroupId group) {
        this.raft = raft;
        this.group = group;
    }

    /** Writes to the disk only if the term or the vote has changed. */
    public void sync() throws IOException {
        RaftStorage storage = raft.getDivision(group).getRaftStorage();
        RaftStorageMetadata written = storage.getMetadataFile().getMetadata();
        if (!written.equals(onDisk)) {
            WholeFile.sync(storage.getStorageDir().getCurrentDir().toPath());
            onDisk = written;
        }
    }
}
