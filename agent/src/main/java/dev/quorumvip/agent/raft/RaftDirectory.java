package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.storage.DiskReserve;
import dev.quorumvip.agent.storage.DiskRoom;
import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The directory of this node's Raft logs: for each incarnation a directory that Ratis keeps, and beside it a marker
 * that is made when that incarnation has started for the first time.
 *
 * <pre>
 * 3/&lt;cluster id&gt;/current   the log of incarnation 3
 * 3.started                 it has been there: it must be there again
 * </pre>
 *
 * <p>Ratis makes an empty log where it finds none. A peer that forgot what it voted for and acknowledged could undo
 * what was committed, so with a marker and without a log nothing starts.
 */
final class RaftDirectory {
    private static final String MARKER = ".started";

    private final Path directory;
    private final UUID clusterId;
    private final long incarnation;

    RaftDirectory(RatisConfig config) {
        this.directory = config.directory();
        this.clusterId = config.clusterId();
        this.incarnation = config.incarnation();
    }

    /** The directory that Ratis uses. */
    Path storage() {
        return directory.resolve(Long.toString(incarnation));
    }

    private Path current() {
        return storage().resolve(clusterId.toString()).resolve("current");
    }

    private Path marker() {
        return directory.resolve(incarnation + MARKER);
    }

    boolean hasStartedBefore() {
        return Files.exists(marker());
    }

    /**
     * Creates the directory if needed. Fails if starting with it could lose committed data.
     *
     * @throws ConsensusFailure if it cannot be written, or is not what it was
     */
    void prepare() throws ConsensusFailure {
        try {
            // The log holds the credentials of health checks, and Ratis creates its files by the umask.
            reserve()
                    .cover(() -> Files.createDirectories(
                            storage(),
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
            requireRoom();
            long newest = incarnations().stream().reduce(0L, Math::max);
            if (newest > incarnation) {
                throw new ConsensusFailure(
                        "the data directory refers to the Raft log " + storage() + ", but the newer log "
                                + directory.resolve(Long.toString(newest)) + " has replaced it. " + WIPE);
            }
            if (hasStartedBefore()) {
                requireLog();
            }
        } catch (IOException e) {
            throw new ConsensusFailure(
                    "cannot use the Raft directory " + directory + ": " + Causes.text(e)
                            + ". The directory must be writable and have free space",
                    e);
        }
    }

    /** Fails unless the log could be written now, if necessary with space from the reserve. */
    void requireRoom() throws IOException {
        reserve().cover(() -> DiskRoom.require(directory));
    }

    DiskReserve reserve() {
        return DiskReserve.beside(directory);
    }

    /** Like {@link #requireRoom}, with the limits of {@link DiskRoom#seemsFree}. */
    boolean seemsWritable() {
        try {
            // After an error, ext4 refuses this, although it still reports that it is mounted writable.
            FileChannel.open(vote(), StandardOpenOption.WRITE).close();
            return DiskRoom.seemsFree(directory);
        } catch (IOException e) {
            return false;
        }
    }

    private void requireLog() throws IOException, ConsensusFailure {
        String owner = Files.readString(marker());
        if (!owner.equals(clusterId.toString())) {
            throw new ConsensusFailure(directory + " belongs to cluster " + owner + ", not to " + clusterId);
        }
        if (!Files.exists(vote())) {
            throw new ConsensusFailure("the Raft log is gone from " + current() + ". " + WIPE);
        }
        if (!Files.exists(configuration()) && !holdsFile(current(), "log_")) {
            removeHalfInstalled();
        }
        // The configuration is written after it was applied, so a log or a snapshot must contain it.
        boolean entriesGone = configurationIndex().isPresent() && !holdsFile(current(), "log_") && !holdsSnapshot();
        if (entriesGone) {
            throw new ConsensusFailure("the entries of the Raft log are gone from " + current() + ". " + WIPE);
        }
    }

    /**
     * A peer that waits with an empty log gets a snapshot from the leader first, then the configuration. If it ended between
     * the two, the leader has no answer yet, and sends both again.
     */
    private void removeHalfInstalled() throws IOException {
        if (holdsSnapshot()) {
            WholeFile.deleteTree(snapshots());
            Files.createDirectory(snapshots());
        }
    }

    /**
     * The log index of the stored configuration. It is checked here because Ratis treats a damaged one as missing, and
     * a peer without a configuration follows any leader.
     */
    private Optional<Long> configurationIndex() throws IOException, ConsensusFailure {
        Path file = configuration();
        if (!Files.exists(file)) {
            if (holdsSnapshot()) {
                throw new ConsensusFailure("the Raft configuration is gone from " + current() + ". " + WIPE);
            }
            return Optional.empty();
        }
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
            if (entry.hasConfigurationEntry()) {
                return Optional.of(entry.getIndex());
            }
        } catch (org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException e) {
            throw new ConsensusFailure("the Raft configuration " + file + " is damaged. " + WIPE, e);
        }
        throw new ConsensusFailure("the Raft configuration " + file + " is damaged. " + WIPE);
    }

    private Path vote() {
        return current().resolve("raft-meta");
    }

    private Path configuration() {
        return current().resolve("raft-meta.conf");
    }

    private Path snapshots() {
        return current().resolveSibling("sm");
    }

    private boolean holdsSnapshot() throws IOException {
        return Files.isDirectory(snapshots()) && holdsFile(snapshots(), "snapshot.");
    }

    private static boolean holdsFile(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.anyMatch(f -> String.valueOf(f.getFileName()).startsWith(prefix));
        }
    }

    /**
     * Records the first successful start, after which the log must always exist. The record is on disk when this
     * returns.
     */
    void markStarted() throws IOException {
        if (!hasStartedBefore()) {
            WholeFile.replace(marker(), clusterId.toString().getBytes(StandardCharsets.UTF_8));
            WholeFile.sync(directory);
        }
    }

    /** Removes the directories of older incarnations, which are never used again. */
    void removeOlder() throws IOException {
        for (long older : incarnations()) {
            if (older < incarnation) {
                Path log = directory.resolve(Long.toString(older));
                if (Files.exists(log)) {
                    WholeFile.deleteTree(log);
                }
                Files.deleteIfExists(directory.resolve(older + MARKER));
            }
        }
    }

    private List<Long> incarnations() throws IOException {
        List<Long> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                String number = name.endsWith(MARKER) ? name.substring(0, name.length() - MARKER.length()) : name;
                if (number.matches("[1-9][0-9]{0,17}")) {
                    found.add(Long.parseLong(number));
                }
            }
        }
        return found;
    }

    /** What to do when a log is gone or damaged. */
    static final String WIPE = "Wipe the whole data directory of this agent, so that the node joins as a new member";

    /** What to do when a write has failed. */
    static final String CHECK_DISK = "Check the disk, then restart the agent";
}
