package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.runtime.FileErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The data directory cannot be used. All that reads or writes in this package may throw it. It is unchecked, because the
 * reaction is always the same: remove the addresses and exit.
 */
public final class StorageException extends RuntimeException {
    public enum What {
        /** Another process has the directory open. */
        LOCKED,
        /** The file system is mounted read-only. */
        READ_ONLY,
        /** The file system, or this user's share of it, is full. */
        FULL,
        /** The agent's user may not do this here. */
        NO_PERMISSION,
        /** A file is missing, incomplete or damaged. */
        CORRUPT,
        /** A file was written by a later release than this one. */
        TOO_NEW,
        /** The path exists, but is not a directory. */
        NOT_A_DIRECTORY,
        /** Anything else that the operating system reported. */
        IO
    }

    private final transient Path path;
    private final What what;

    /**
     * Says what is wrong with a path.
     *
     * @param detail what was found and what to do, for users. It continues a sentence whose subject is the path
     */
    public StorageException(Path path, What what, String detail, @Nullable Throwable cause) {
        super(path + " " + detail, cause);
        this.path = path;
        this.what = what;
    }

    /** The file or directory with the fault. */
    public Path path() {
        return path;
    }

    public What what() {
        return what;
    }

    /** The exception to throw for a failed operation on {@code path}. */
    static StorageException of(Path path, IOException cause) {
        What what = classify(path, cause);
        String detail = switch (what) {
            case READ_ONLY -> "is on a read-only file system. Remount the file system read-write";
            case FULL ->
                "cannot be written, because the file system is full. Free some space, then start the agent again";
            case NO_PERMISSION ->
                "cannot be accessed by user " + System.getProperty("user.name")
                        + ". Make that user the owner of the data directory and its contents";
            case NOT_A_DIRECTORY -> "cannot be used, because a part of the path is not a directory";
            default -> "cannot be read or written: " + FileErrors.withFile(cause);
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
        return WriteObstacle.of(path, cause)
                .map(obstacle -> obstacle == WriteObstacle.FULL ? What.FULL : What.READ_ONLY)
                .orElse(What.IO);
    }
}
