package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.storage.WaitingWrite;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Makes the writes of a Raft peer wait while the disk is full or read-only. Ratis cannot go on after one that has failed. */
final class RaftWrites implements AutoCloseable {
    private final RaftDirectory directory;
    private final DiskLatency disk;
    private final Consumer<ConsensusFailure> failed;
    private final AtomicInteger replacing = new AtomicInteger();
    private volatile boolean open = true;

    RaftWrites(RaftDirectory directory, DiskLatency disk, Consumer<ConsensusFailure> failed) {
        this.directory = directory;
        this.disk = disk;
        this.failed = failed;
    }

    /** Returns when the log's next write should succeed, or when waiting does not help. */
    void awaitRoom() {
        if (directory.seemsWritable()) {
            return;
        }
        try {
            WaitingWrite.run(directory.storage(), () -> open, directory::requireRoom);
        } catch (IOException e) {
            // If the log's write fails too, Ratis reports that.
        }
    }

    /** Writes the file of the vote or of the configuration. */
    void replace(Path file, byte[] content) throws IOException {
        replacing.incrementAndGet();
        try {
            WaitingWrite.run(
                    directory.storage(),
                    () -> open,
                    () -> directory.reserve().cover(() -> disk.measure(1, () -> WholeFile.replace(file, content))));
        } catch (IOException e) {
            // An interrupt says nothing about the disk.
            if (!Thread.currentThread().isInterrupted()) {
                failed.accept(new ConsensusFailure(
                        "cannot write " + file + ": " + Causes.text(e) + ". " + RaftDirectory.CHECK_DISK, e));
            }
            throw e;
        } finally {
            replacing.decrementAndGet();
        }
    }

    /** Whether a vote or a configuration is on its way to the disk. */
    boolean isReplacing() {
        return replacing.get() > 0;
    }

    /** Ends the wait of all writes. */
    @Override
    public void close() {
        open = false;
    }
}
