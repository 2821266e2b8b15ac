package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.storage.StorageException.What;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/** Finds out from an {@link IOException} what is wrong with the disk. */
final class StorageFailure {
    private StorageFailure() {}

    /** The exception to throw for a failed operation on {@code path}. */
    static StorageException of(Path path, IOException cause) {
        What what = classify(path, cause);
        String detail = switch (what) {
            case READ_ONLY -> "is on a read-only file system: mount it writable";
            case FULL -> "cannot be written, the file system is full: free some space, then start again";
            case NO_PERMISSION ->
                "may not be used by user " + System.getProperty("user.name")
                        + ": make that user the owner of the data directory and all in it";
            case NOT_A_DIRECTORY -> "cannot be a directory, a file of that name exists";
            default -> "failed: " + cause;
        };
        return new StorageException(path, what, detail, cause);
    }

    private static What classify(Path path, IOException cause) {
        if (cause instanceof AccessDeniedException) {
            return What.NO_PERMISSION;
        }
        if (cause instanceof NotDirectoryException
                || String.valueOf(cause.getMessage()).contains("Not a directory")) {
            return What.NOT_A_DIRECTORY;
        }
        return Obstacle.of(path, cause)
                .map(obstacle -> obstacle == Obstacle.FULL ? What.FULL : What.READ_ONLY)
                .orElse(What.IO);
    }
}
