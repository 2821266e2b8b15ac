package dev.quorumvip.agent.runtime;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** Describes I/O errors for users. For the common ones, Java's message is only the name of the file. */
public final class FileErrors {
    private FileErrors() {}

    /** The cause alone, such as {@code permission denied}. */
    public static String cause(Throwable failure) {
        return switch (failure) {
            case FileSystemException e when e.getReason() != null -> e.getReason();
            case AccessDeniedException e -> "permission denied";
            case NoSuchFileException e -> "no such file or directory";
            case NotDirectoryException e -> "not a directory";
            case FileAlreadyExistsException e -> "file exists";
            case DirectoryNotEmptyException e -> "directory not empty";
            default -> Objects.requireNonNullElseGet(failure.getMessage(), failure::toString);
        };
    }

    /** The file, if the error names one, and the cause. */
    public static String withFile(Throwable failure) {
        return failure instanceof FileSystemException e && e.getFile() != null
                ? e.getFile() + ": " + cause(e)
                : cause(failure);
    }
}
