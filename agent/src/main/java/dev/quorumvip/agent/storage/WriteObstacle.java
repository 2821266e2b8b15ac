package dev.quorumvip.agent.storage;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A state of a file system in which it refuses all writes. */
public enum WriteObstacle {
    /** The file system, or this user's share of it, is full. */
    FULL,
    READ_ONLY;

    /**
     * The obstacle that explains a failure, if one does. Java only provides the C library's text for an error, which depends
     * on the machine's language. So the file system is asked, too.
     */
    public static Optional<WriteObstacle> of(Path path, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        if (text.contains("Read-only file system")) {
            return Optional.of(READ_ONLY);
        }
        if (text.contains("No space left on device") || text.contains("Disk quota exceeded")) {
            return Optional.of(FULL);
        }
        return askFileSystem(path);
    }

    private static Optional<WriteObstacle> askFileSystem(Path path) {
        try {
            Path existing = path.toAbsolutePath();
            while (!Files.exists(existing) && existing.getParent() != null) {
                existing = existing.getParent();
            }
            FileStore store = Files.getFileStore(existing);
            if (store.isReadOnly()) {
                return Optional.of(READ_ONLY);
            }
            return store.getUsableSpace() == 0 ? Optional.of(FULL) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
