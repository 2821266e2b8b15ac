package dev.quorumvip.agent.raft.workaround;

import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.WholeFileStorage;
import org.jspecify.annotations.Nullable;

/**
 * Makes this peer's term and vote survive a loss of power. Ratis 3.3.0 writes them to a new file and renames it, but does not
 * sync the directory. The old file could come back, and the peer would vote twice in one term.
 */
public final class DurableVote {
    private final RaftServer raft;
    private final RaftGroupId group;
    private final DiskLatency disk;
    private @Nullable RaftStorageMetadata onDisk;

    public DurableVote(RaftServer raft, RaftGroupId group, DiskLatency disk) {
        this.raft = raft;
        this.group = group;
        this.disk = disk;
    }

    /** Whether Ratis is still writing a new term or vote. */
    public boolean isBeingWritten() throws IOException {
        return raft.getDivision(group).getRaftStorage() instanceof WholeFileStorage storage && storage.isWritingVote();
    }

    /** Runs {@link #sync} on another thread. */
    public Future<?> startSync() {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            sync();
            return true;
        });
        Threads.task("raft-vote-sync").start(task);
        return task;
    }

    /** Writes to the disk only if the term or the vote has changed. */
    public synchronized void sync() throws IOException {
        RaftStorage storage = raft.getDivision(group).getRaftStorage();
        RaftStorageMetadata written = storage.getMetadataFile().getMetadata();
        if (!written.equals(onDisk)) {
            disk.measure(
                    1,
                    () -> WholeFile.sync(storage.getStorageDir().getCurrentDir().toPath()));
            onDisk = written;
        }
    }
}
