package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.storage.WriteObstacle;
import dev.quorumvip.files.WholeFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots on disk, each one file with its checksum beside it, both durable before the log they replace is purged.
 */
final class SnapshotFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFiles.class);

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

    private volatile @Nullable Path group;

    /** Where Ratis gathers the pieces of a leader's snapshot. */
    private volatile @Nullable Path received;

    /** Whether the last snapshot could not be written. */
    private boolean skipped;

    /** A snapshot's bytes and the last entry that is in them. */
    @SuppressWarnings("ArrayRecordComponent") // a pair for one caller, never compared
    record Content(TermIndex at, byte[] bytes) {}

    void init(RaftStorage raft) throws IOException {
        Path root = raft.getStorageDir().getRoot().toPath();
        StoredSnapshots.removeDamaged(root);
        group = root;
        storage.init(raft);
        received = raft.getStorageDir().getTmpDir().toPath();
    }

    SimpleStateMachineStorage storage() {
        return storage;
    }

    /** The newest snapshot, or null if there is none. */
    @Nullable
    Content read() throws IOException {
        SingleFileSnapshotInfo newest = storage.getLatestSnapshot();
        return newest == null ? null : content(newest.getFile().getPath());
    }

    /** The oldest snapshot that has at least the entries up to {@code index}, or null if there is none. */
    @Nullable
    Content oldestFrom(long index) throws IOException {
        Optional<Path> oldest = files().stream()
                .filter(file -> StoredSnapshots.at(file).getIndex() >= index)
                .min(Comparator.comparingLong(file -> StoredSnapshots.at(file).getIndex()));
        return oldest.isEmpty() ? null : content(oldest.get());
    }

    /** Whether the newest snapshot may be a leader's. Ratis deletes all others when it installs one. */
    boolean mayBeInstalled() throws IOException {
        return files().size() == 1;
    }

    private List<Path> files() throws IOException {
        return StoredSnapshots.newestFirst(Objects.requireNonNull(group));
    }

    /** Writes a leader's snapshot to disk, which Ratis leaves in the page cache. */
    void syncReceived() throws IOException {
        try (Stream<Path> files = Files.walk(Objects.requireNonNull(received))) {
            for (Path file : files.toList()) {
                WholeFile.sync(file);
            }
        }
    }

    private static Content content(Path snapshot) throws IOException {
        return new Content(StoredSnapshots.at(snapshot), Files.readAllBytes(snapshot));
    }

    /** @return false if the disk is full or read-only; the log still has the entries then */
    boolean write(TermIndex at, WholeFile.Content state) throws IOException {
        File file = storage.getSnapshotFile(at.getTerm(), at.getIndex());
        try {
            write(file, at, state);
            skipped = false;
        } catch (IOException e) {
            if (WriteObstacle.of(file.toPath(), e).isEmpty()) {
                throw e;
            }
            if (!skipped) {
                LOG.atWarn()
                        .addKeyValue("reason", e.getMessage())
                        .log("a snapshot of the Raft log is skipped: the disk is full or read-only. No data is lost");
            }
            skipped = true;
        }
        return !skipped;
    }

    private void write(File file, TermIndex at, WholeFile.Content state) throws IOException {
        WholeFile.replace(file.toPath(), state);
        MD5Hash digest = MD5FileUtil.computeMd5ForFile(file);
        // Not by Ratis, which would leave an empty file on a full disk.
        WholeFile.replace(
                MD5FileUtil.getDigestFileForFile(file).toPath(),
                (digest + " *" + file.getName() + "\n").getBytes(StandardCharsets.UTF_8));
        WholeFile.sync(file.toPath().resolveSibling(""));
        storage.updateLatestSnapshot(
                new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), at.getTerm(), at.getIndex()));
    }
}
