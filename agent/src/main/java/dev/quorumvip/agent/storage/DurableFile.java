package dev.quorumvip.agent.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** A {@link WholeFile} of the data directory. Its changes survive a loss of power, and its errors say what to do. */
final class DurableFile {
    private final Path directory;
    private final Path path;
    private final Path temporary;

    DurableFile(Path directory, String name) {
        this.directory = directory;
        this.path = directory.resolve(name);
        this.temporary = WholeFile.temporary(path);
    }

    Path path() {
        return path;
    }

    /** The content; empty if the file does not exist. */
    Optional<byte[]> read() {
        try {
            return Optional.of(Files.readAllBytes(path));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw StorageFailure.of(path, e);
        }
    }

    /**
     * Replaces the content. When this returns, the new content and its name are on the disk. When it throws, the disk
     * has the old or the new content, whole.
     */
    void write(byte[] content) {
        try {
            WholeFile.replace(path, content);
            WholeFile.sync(directory);
        } catch (IOException e) {
            throw StorageFailure.of(path, e);
        }
    }

    /** Removes the file, durably. */
    void remove() {
        try {
            Files.deleteIfExists(path);
            WholeFile.sync(directory);
        } catch (IOException e) {
            throw StorageFailure.of(path, e);
        }
    }

    /** Removes the file that a crash during {@link #write} may have left. */
    void removeLeftover() {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw StorageFailure.of(temporary, e);
        }
    }
}
