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
            case READ_ONLY -> "is on a read-only file system: remount the file system read-write";
            case FULL -> "cannot be written, because the file system is full. Free some space, then start the agent again";
            case NO_PERMISSION ->
                "cannot be accessed by user " + System.getProperty("user.name")
                        + ". Make that user the owner of the data directory and its contents";
            case NOT_A_DIRECTORY -> "cannot be used, because a part of the path is not a directory";
            default -> "cannot be read or written: " + cause;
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
