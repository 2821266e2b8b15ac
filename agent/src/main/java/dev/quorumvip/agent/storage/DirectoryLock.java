package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.storage.StorageException.What;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The lock that keeps a second agent out of a data directory. The kernel releases it when the process ends in any way.
 * The process id in the file is only for messages.
 */
record DirectoryLock(Path directory, FileChannel channel) implements AutoCloseable {
    static final String FILE_NAME = "lock";

    /**
     * The directories that this process has locked. The kernel's lock belongs to the process and ends when the process
     * closes any channel to the file (fcntl(2), "Record locks"). So a second attempt in the same process must not open
     * the file.
     */
    private static final Set<Path> LOCKED_HERE = ConcurrentHashMap.newKeySet();

    /**
     * Takes the lock.
     *
     * @param directory an existing directory, without symbolic links
     * @throws StorageException if another agent has it ({@code LOCKED}), or the lock file cannot be written
     */
    static DirectoryLock take(Path directory) {
        if (!LOCKED_HERE.add(directory)) {
            throw lockedBy(OptionalLong.of(ProcessHandle.current().pid()), directory);
        }
        Path file = directory.resolve(FILE_NAME);
        try {
            return new DirectoryLock(directory, lock(directory, file));
        } catch (IOException e) {
            LOCKED_HERE.remove(directory);
            throw StorageException.of(file, e);
        } catch (StorageException e) {
            LOCKED_HERE.remove(directory);
            throw e;
        }
    }

    /**
     * The process that holds the lock of that directory, if there is one and its id is known. Does not affect the lock.
     */
    static OptionalLong holder(Path directory) throws IOException {
        if (LOCKED_HERE.contains(directory)) {
            return OptionalLong.of(ProcessHandle.current().pid());
        }
        Path file = directory.resolve(FILE_NAME);
        if (!Files.exists(file)) {
            return OptionalLong.empty();
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true);
            return shared == null ? readPid(channel) : OptionalLong.empty();
        }
    }

    /** Releases the lock. The file stays, because after its removal two agents could each lock a file of that name. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw StorageException.of(directory.resolve(FILE_NAME), e);
        } finally {
            LOCKED_HERE.remove(directory);
        }
    }

    private static FileChannel lock(Path directory, Path file) throws IOException {
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            FileLock lock = channel.tryLock();
            if (lock == null) {
                throw lockedBy(readPid(channel), directory);
            }
            channel.truncate(0);
            String pid = ProcessHandle.current().pid() + "\n";
            DiskReserve.beside(file)
                    .cover(() -> channel.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0));
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static StorageException lockedBy(OptionalLong process, Path directory) {
        String who = process.isPresent() ? ", process " + process.getAsLong() : "";
        return new StorageException(
                directory,
                What.LOCKED,
                "is locked by another agent" + who + ". Stop the other agent, or use a different data directory",
                null);
    }

    private static OptionalLong readPid(FileChannel channel) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(32);
        channel.read(buffer, 0);
        String text = new String(buffer.array(), 0, buffer.position(), StandardCharsets.US_ASCII).strip();
        return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }
}
