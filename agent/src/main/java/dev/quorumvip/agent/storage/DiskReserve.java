package dev.quorumvip.agent.storage;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A file in the data directory that sets space aside, so that failovers and restarts work on a full disk. A write that finds no
 * space gets one piece at a time, because whatever has filled the disk may take the rest of what is released.
 *
 * <p>The file's size is the only state, so any number of instances may exist.
 */
public final class DiskReserve {
    static final String FILE_NAME = "reserve";

    /** A failover takes {@link DiskRoom#BYTES} and a piece, and what other programs write meanwhile. */
    static final int BYTES = 4 * 1024 * 1024;

    private static final int PIECE = 64 * 1024;

    /** Orders the changes of the file's size. */
    private static final Object RESIZING = new Object();

    private final Path file;

    private DiskReserve(Path file) {
        this.file = file;
    }

    /** @param entry a file or directory that is directly in the data directory */
    public static DiskReserve beside(Path entry) {
        return new DiskReserve(entry.resolveSibling(FILE_NAME));
    }

    /** Runs a write that may be repeated. While it fails for lack of space, releases a piece and tries again. */
    public void cover(WaitingWrite.Write<IOException> write) throws IOException {
        while (true) {
            try {
                write.run();
                return;
            } catch (IOException e) {
                if (!WriteObstacle.of(file, e).equals(Optional.of(WriteObstacle.FULL)) || !release()) {
                    throw e;
                }
            }
        }
    }

    private boolean release() throws IOException {
        synchronized (RESIZING) {
            long size = size();
            if (size > 0) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    channel.truncate(Math.max(0, size - PIECE));
                }
            }
            return size > 0;
        }
    }

    /** Grows the file as far as there is space. It leaves the room that a write of the Raft log may be about to use. */
    void refill() {
        try {
            while (!isWhole() && file.resolveSibling("").toFile().getUsableSpace() >= 2L * DiskRoom.BYTES) {
                appendPiece();
            }
        } catch (IOException e) {
            // The rehearsal that follows reports the state of the disk, and the next one tries again.
        }
    }

    boolean isWhole() {
        return size() >= BYTES;
    }

    /** Whether enough is left for a failover. */
    boolean coversFailover() {
        return size() >= 2L * DiskRoom.BYTES;
    }

    /**
     * Releases a piece and takes it back, which shows without using up space that released space can be written. If root has filled
     * the blocks that ext4 reserves for it, that needs CAP_SYS_RESOURCE.
     */
    void rehearse() throws IOException {
        synchronized (RESIZING) {
            release();
            appendPiece();
        }
        WholeFile.sync(file);
    }

    private void appendPiece() throws IOException {
        // Random bytes, because a file system may compress.
        byte[] piece = new byte[PIECE];
        new SplittableRandom().nextBytes(piece);
        synchronized (RESIZING) {
            Files.write(file, piece, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private long size() {
        return file.toFile().length();
    }
}
