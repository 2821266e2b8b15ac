package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the snapshot from which a Raft group's directory is read. An older snapshot replaces a damaged one if the log has
 * all entries between the two.
 */
final class StoredSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(StoredSnapshots.class);

    private StoredSnapshots() {}

    /**
     * The newest intact snapshot; empty if the log must be read from its first entry.
     *
     * @throws CorruptedFileException if a newer snapshot is damaged, and the log cannot replace it
     */
    static Optional<Path> usable(Path group) throws IOException {
        List<Path> all = newestFirst(group);
        Optional<Path> intact = all.stream().filter(StoredSnapshots::isIntact).findFirst();
        if (!all.isEmpty() && !intact.equals(Optional.of(all.getFirst()))) {
            long from = intact.map(file -> at(file).getIndex()).orElse(-1L);
            if (!StoredLog.hasEntries(group, from + 1, at(all.getFirst()))) {
                throw new CorruptedFileException(
                        all.getFirst().toFile(), "the snapshot is damaged, and the log no longer has its entries");
            }
        }
        return intact;
    }

    /** Deletes the damaged snapshots, or changes nothing and fails as {@link #usable} does. Runs before Ratis reads any. */
    static void removeDamaged(Path group) throws IOException {
        var unused = usable(group);
        for (Path file : newestFirst(group)) {
            if (!isIntact(file)) {
                Files.delete(file);
                Files.deleteIfExists(
                        MD5FileUtil.getDigestFileForFile(file.toFile()).toPath());
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .log("removed a damaged snapshot of the Raft log. No data is lost, but check the disk");
            }
        }
    }

    static List<Path> newestFirst(Path group) throws IOException {
        return StoredLog.files(group.resolve("sm")).stream()
                .filter(file -> SimpleStateMachineStorage.SNAPSHOT_REGEX
                        .matcher(String.valueOf(file.getFileName()))
                        .matches())
                .sorted(Comparator.comparingLong((Path file) -> at(file).getIndex())
                        .reversed())
                .toList();
    }

    /** The last entry that is in a snapshot. */
    static TermIndex at(Path snapshot) {
        return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
    }

    /** A crash may have left a snapshot without its checksum. With a checksum, one of a later release is intact too. */
    private static boolean isIntact(Path snapshot) {
        File file = snapshot.toFile();
        try {
            MD5Hash expected = MD5FileUtil.readStoredMd5ForFile(file);
            if (expected != null) {
                return expected.equals(MD5FileUtil.computeMd5ForFile(file));
            }
            var unused = LogCodec.decodeSnapshot(Files.readAllBytes(snapshot));
            return true;
        } catch (IOException | UnknownEntryException | IllegalArgumentException unreadable) {
            return false;
        }
    }
}
