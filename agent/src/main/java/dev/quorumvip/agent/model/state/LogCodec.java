package dev.quorumvip.agent.model.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import dev.quorumvip.agent.model.json.WrongJsonException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The bytes of log entries, of the answers to them, and of snapshots: UTF-8 JSON, each with its version.
 *
 * <pre>
 * entry     {"v":1,"commands":[{"type":"settled","version":2}, …],"atEpochMillis":…}
 * answer    {"v":1,"outcomes":[{"type":"accepted"}, …]}
 * snapshot  {"v":1,"state":{"clusterId":…, …}}
 * delta     {"v":1,"delta":{"base":7,"index":9,"changed":{"clusterId":…, …}, …}}
 * </pre>
 *
 * <p>Log files outlive versions of the program: what version 1 means never changes. Whatever is not known exactly, be
 * it a version, a type, a field or a value, is refused with an {@link UnknownEntryException}.
 */
public final class LogCodec {
    private static final int VERSION = 1;

    /** How everything begins that this version writes. */
    private static final byte[] START = ("{\"v\":" + VERSION + ",").getBytes(StandardCharsets.US_ASCII);

    private LogCodec() {}

    /** @param atEpochMillis when the leader accepted the entry. It needs feature level 6, and is for display only */
    public record Entry(
            int v, List<Command> commands, @LeftOutWhenEmpty Optional<Long> atEpochMillis) {
        public Optional<Instant> at() {
            return atEpochMillis.map(Instant::ofEpochMilli);
        }
    }

    private record Answer(int v, List<Outcome> outcomes) {}

    private record Snapshot(int v, ClusterState state) {}

    private record Delta(int v, StateDelta delta) {}

    /** One log entry, which holds a batch of commands. */
    public static byte[] encodeEntry(List<Command> commands) {
        return StoredJson.JSON.write(new Entry(VERSION, commands, Optional.empty()));
    }

    /** Whether all members can read a time in the entry that follows this state. */
    public static boolean mayHaveTime(ClusterState state, List<Command> commands) {
        return state.founded()
                ? state.level().covers(FeatureLevel.SIXTH)
                : commands.stream().anyMatch(command -> command.neededLevel().covers(FeatureLevel.SIXTH));
    }

    /** One log entry with its time, where {@link #mayHaveTime} allows that. */
    public static byte[] encodeEntry(List<Command> commands, Instant at) {
        return StoredJson.JSON.write(new Entry(VERSION, commands, Optional.of(at.toEpochMilli())));
    }

    /** One log entry, with its time. */
    public static Entry decodeWholeEntry(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Entry.class, "log entry");
    }

    /** The commands of one log entry, in order. */
    public static List<Command> decodeEntry(byte[] bytes) throws UnknownEntryException {
        return decodeWholeEntry(bytes).commands();
    }

    /** What became of the commands of one entry. */
    public static byte[] encodeOutcomes(List<Outcome> outcomes) {
        return StoredJson.JSON.write(new Answer(VERSION, outcomes));
    }

    /** One outcome for each command of an entry, in order. */
    public static List<Outcome> decodeOutcomes(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Answer.class, "answer").outcomes();
    }

    /** Writes the whole state, for whose encoded copy the heap may have no room. */
    public static void writeSnapshot(ClusterState state, OutputStream out) throws IOException {
        StoredJson.JSON.write(new Snapshot(VERSION, state), out);
    }

    /** The whole state. */
    public static ClusterState decodeSnapshot(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Snapshot.class, "snapshot").state();
    }

    /** The leader's answer to a spare. */
    public static byte[] encodeDelta(StateDelta delta) {
        return StoredJson.JSON.write(new Delta(VERSION, delta));
    }

    public static StateDelta decodeDelta(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Delta.class, "state").delta();
    }

    private static <T> T decode(byte[] bytes, Class<T> type, String what) throws UnknownEntryException {
        try {
            if (Arrays.equals(bytes, 0, Math.min(bytes.length, START.length), START, 0, START.length)) {
                return StoredJson.JSON.read(bytes, type);
            }
            JsonNode tree = StoredJson.JSON.parse(bytes);
            JsonNode version = tree.path("v");
            if (!version.isInt()) {
                throw new UnknownEntryException(
                        "the data is not a quorum-vip " + what + ": the version field is missing");
            }
            if (version.intValue() != VERSION) {
                throw new UnknownEntryException("the " + what + " has version " + version.intValue()
                        + ", but this agent supports only version " + VERSION + writtenByNewer(what));
            }
            return StoredJson.JSON.read(tree, type);
        } catch (WrongJsonException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof StoredJson.NewerLevelException) {
                    throw new UnknownEntryException(cause.getMessage() + writtenByNewer(what), e);
                }
            }
            throw new UnknownEntryException(
                    "the " + what + " cannot be read (" + e.getMessage() + "). It is damaged, or a newer version of "
                            + "quorum-vip wrote it. If other nodes run a newer version, upgrade this node",
                    e);
        }
    }

    private static String writtenByNewer(String what) {
        return ". A newer version of quorum-vip wrote the " + what + ", so upgrade this node";
    }
}
