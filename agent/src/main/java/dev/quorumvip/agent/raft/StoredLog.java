package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/**
 * Reads a peer's log from its files, whether the peer runs or not.
 *
 * <p>After a restart, a peer applies no entry beyond its snapshot until a leader says which are committed. This class
 * applies them all. The last ones may never have been committed, so the result must not decide who holds a VIP.
 */
public final class StoredLog {
    /** A peer renames or deletes files only when a term ends, a segment is full, or it takes a snapshot. */
    private static final int ATTEMPTS = 5;

    private StoredLog() {}

    /** Reads the files of a Raft group's directory. */
    interface Reader<T> {
        T read(Path group) throws IOException;
    }

    /**
     * The state after the last entry on disk; unfounded if there is no log.
     *
     * @param directory the directory of all of this node's logs, see {@link RaftDirectory}
     */
    public static Applied read(Path directory, long incarnation, UUID clusterId) throws IOException {
        Path group = directory.resolve(Long.toString(incarnation)).resolve(clusterId.toString());
        return whileNamesStay(group, StoredLog::replay);
    }

    /** Starts again if a running peer has renamed or deleted a file meanwhile, because the reader may have missed its entries. */
    static <T> T whileNamesStay(Path group, Reader<T> reader) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Set<Path> before = names(group);
            try {
                T result = reader.read(group);
                if (names(group).equals(before)) {
                    return result;
                }
            } catch (IOException e) {
                if (names(group).equals(before)) {
                    throw e;
                }
            }
        }
        throw new IOException("the files in " + group + " keep changing");
    }

    private static Set<Path> names(Path group) throws IOException {
        Set<Path> names = new HashSet<>(files(group.resolve("sm")));
        names.addAll(files(group.resolve("current")));
        return names;
    }

    private static Applied replay(Path group) throws IOException {
        try {
            Applied applied = snapshot(group);
            for (LogSegmentPath segment : segments(group.resolve("current"))) {
                for (LogEntryProto entry : entries(segment)) {
                    if (entry.getIndex() == applied.index() + 1) {
                        applied = new Applied(entry.getIndex(), after(applied.state(), entry));
                    }
                }
            }
            return applied;
        } catch (UnknownEntryException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Applied snapshot(Path group) throws IOException, UnknownEntryException {
        Optional<Path> file = StoredSnapshots.usable(group);
        return file.isEmpty()
                ? new Applied(-1, ClusterState.unfounded())
                : new Applied(
                        StoredSnapshots.at(file.get()).getIndex(),
                        LogCodec.decodeSnapshot(Files.readAllBytes(file.get())));
    }

    /** Whether the log has every entry from index {@code first} up to {@code last}. */
    static boolean hasEntries(Path group, long first, TermIndex last) throws IOException {
        long next = first;
        for (LogSegmentPath segment : segments(group.resolve("current"))) {
            for (LogEntryProto entry : entries(segment)) {
                if (entry.getIndex() == next && next++ == last.getIndex()) {
                    return entry.getTerm() == last.getTerm();
                }
            }
        }
        return false;
    }

    private static List<LogSegmentPath> segments(Path directory) throws IOException {
        return files(directory).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith("log_"))
                // Ratis deletes an empty open segment when it is matched, and a running peer may have just made it.
                .filter(file -> file.toFile().length() > 0)
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }

    /** An entry that was being written during a crash ends the segment. */
    private static List<LogEntryProto> entries(LogSegmentPath segment) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        LogSegment.readSegmentFile(
                segment.getPath().toFile(),
                segment.getStartEnd(),
                RatisSettings.BATCH_MAX,
                CorruptionPolicy.WARN_AND_RETURN,
                null,
                entries::add);
        return entries;
    }

    /** The state after an entry. Entries of Raft itself change nothing. */
    static ClusterState after(ClusterState before, LogEntryProto entry) throws UnknownEntryException {
        ClusterState state = before;
        if (entry.hasStateMachineLogEntry()) {
            for (Command command : LogCodec.decodeEntry(
                    entry.getStateMachineLogEntry().getLogData().toByteArray())) {
                state = state.apply(command).state();
            }
        }
        return state;
    }

    static List<Path> files(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
