package dev.quorumvip.agent.model.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.model.json.WrongJsonException;
import java.util.List;

/**
 * The bytes of log entries, of the answers to them, and of snapshots: UTF-8 JSON, each with its version.
 *
 * <pre>
 * entry     {"v":1,"commands":[{"type":"settled","version":2}, …]}
 * answer    {"v":1,"outcomes":[{"type":"accepted"}, …]}
 * snapshot  {"v":1,"state":{"clusterId":…, …}}
 * </pre>
 *
 * <p>Log files outlive versions of the program: what version 1 means never changes. Whatever is not known exactly, be
 * it a version, a type, a field or a value, is refused with an {@link UnknownEntryException}.
 */
public final class LogCodec {
    private static final int VERSION = 1;

    private LogCodec() {}

    private record Entry(int v, List<Command> commands) {}

    private record Answer(int v, List<Outcome> outcomes) {}

    private record Snapshot(int v, ClusterState state) {}

    /** One log entry, which holds a batch of commands. */
    public static byte[] encodeEntry(List<Command> commands) {
        return StoredJson.JSON.write(new Entry(VERSION, commands));
    }

    /** The commands of one log entry, in order. */
    public static List<Command> decodeEntry(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Entry.class, "log entry").commands();
    }

    /** What became of the commands of one entry. */
    public static byte[] encodeOutcomes(List<Outcome> outcomes) {
        return StoredJson.JSON.write(new Answer(VERSION, outcomes));
    }

    /** One outcome for each command of an entry, in order. */
    public static List<Outcome> decodeOutcomes(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Answer.class, "answer").outcomes();
    }

    /** The whole state. */
    public static byte[] encodeSnapshot(ClusterState state) {
        return StoredJson.JSON.write(new Snapshot(VERSION, state));
    }

    /** The whole state. */
    public static ClusterState decodeSnapshot(byte[] bytes) throws UnknownEntryException {
        return decode(bytes, Snapshot.class, "snapshot").state();
    }

    private static <T> T decode(byte[] bytes, Class<T> type, String what) throws UnknownEntryException {
        try {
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
