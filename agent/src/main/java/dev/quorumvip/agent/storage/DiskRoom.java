package dev.quorumvip.agent.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The free space without which the Raft log waits instead of writing. */
public final class DiskRoom {
    /** For the largest log entry, and for what the agent writes beside it meanwhile. */
    public static final int BYTES = 256 * 1024;

    private DiskRoom() {}

    /** Writes nothing, so it does not wait for a busy disk. A no can be wrong: root may use blocks that do not count as usable. */
    public static boolean seemsFree(Path directory) {
        return directory.toFile().getUsableSpace() >= BYTES;
    }

    /** Fails unless that much can be written now. */
    public static void require(Path directory) throws IOException {
        require(directory, 0);
    }

    /** @param more bytes that are needed in addition */
    public static void require(Path directory, int more) throws IOException {
        Path probe = directory.resolve("write-test");
        try {
            Files.write(probe, new byte[BYTES + more]);
        } finally {
            Files.deleteIfExists(probe);
        }
    }
}
