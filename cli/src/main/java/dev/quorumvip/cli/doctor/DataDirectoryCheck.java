package dev.quorumvip.cli.doctor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Whether the data directory, or the directory it will be made in, can be written, and how long it takes until a write
 * is on the disk: every failover waits for that.
 *
 * @param dataDir the data directory, which need not exist
 * @param nanos a clock to time it
 */
record DataDirectoryCheck(Path dataDir, LongSupplier nanos) implements Check {
    private static final String WHAT = "data directory";
    private static final int WRITES = 5;
    private static final int RECORD_BYTES = 512;
    private static final long SLOW_MILLIS = 50;

    /** File systems that a reboot empties. */
    private static final Set<String> FORGETFUL = Set.of("tmpfs", "ramfs");

    @Override
    public CheckOutcome run() {
        Path directory = nearestExisting(dataDir);
        if (!Files.isDirectory(directory)) {
            return CheckOutcome.fail(WHAT, directory + " is not a directory", "set --data-dir to a directory");
        }
        try {
            long worstMillis = worstSyncMillis(directory);
            if (FORGETFUL.contains(Files.getFileStore(directory).type())) {
                return CheckOutcome.warn(
                        WHAT,
                        directory + " is in memory: after a reboot this node loses its identity",
                        "set --data-dir to a directory on a disk");
            }
            if (worstMillis > SLOW_MILLIS) {
                return CheckOutcome.warn(
                        WHAT,
                        directory + " takes " + worstMillis + " ms to sync a write, which delays failovers",
                        "set --data-dir to a directory on a faster disk");
            }
            return CheckOutcome.ok(WHAT, directory + " is writable, and the slowest sync took " + worstMillis + " ms");
        } catch (IOException e) {
            return CheckOutcome.fail(
                    WHAT,
                    directory + " cannot be written: "
                            + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()),
                    "make the directory writable for user " + System.getProperty("user.name")
                            + ", and free up space if the disk is full");
        }
    }

    private long worstSyncMillis(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, ".quorumvip-doctor", ".tmp");
        try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.WRITE)) {
            long worst = 0;
            for (int i = 0; i < WRITES; i++) {
                long before = nanos.getAsLong();
                channel.write(ByteBuffer.allocate(RECORD_BYTES));
                channel.force(true);
                worst = Math.max(worst, nanos.getAsLong() - before);
            }
            return worst / 1_000_000;
        } finally {
            Files.delete(probe);
        }
    }

    /** The directory itself, or the one in which it will be created. */
    static Path nearestExisting(Path dataDir) {
        Path directory = dataDir.toAbsolutePath();
        while (!Files.exists(directory) && directory.getParent() != null) {
            directory = directory.getParent();
        }
        return directory;
    }
}
