package dev.quorumvip.agent.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Files in the data directory that set blocks and inodes aside, so that failovers and restarts work on a full disk. A write that
 * finds no space gets one piece at a time, because whatever has filled the disk may take the rest of what is released.
 *
 * <p>The files are the only state, so any number of instances may exist.
 */
public final class DiskReserve {
    static final String FILE_NAME = "reserve";

    /** A failover takes {@link DiskRoom#BYTES} and a piece, and what other programs write meanwhile. */
    static final int BYTES = 4 * 1024 * 1024;

    private static final int PIECE = 64 * 1024;
    private static final int PIECES = BYTES / PIECE;

    /** Orders the changes of the pieces. */
    private static final Object RESIZING = new Object();

    private final Path directory;

    private DiskReserve(Path directory) {
        this.directory = directory;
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
                if (!isFull(e) || !release()) {
                    throw e;
                }
            }
        }
    }

    boolean isFull(IOException failure) {
        return WriteObstacle.of(directory, failure).equals(Optional.of(WriteObstacle.FULL));
    }

    private boolean release() throws IOException {
        synchronized (RESIZING) {
            for (int number = PIECES - 1; number >= 0; number--) {
                if (Files.deleteIfExists(piece(number))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Adds pieces as far as there is space. It leaves the room and the inode that the Raft log may be about to use. */
    void refill() {
        try {
            while (!isWhole() && directory.resolveSibling("").toFile().getUsableSpace() >= 2L * DiskRoom.BYTES) {
                Path leftFree = Files.write(Files.createDirectories(directory).resolve("left-free"), new byte[0]);
                try {
                    addPiece();
                } finally {
                    Files.deleteIfExists(leftFree);
                }
            }
        } catch (IOException e) {
            // The rehearsal that follows reports the state of the disk, and the next one tries again.
        }
    }

    boolean isWhole() {
        return wholePieces() == PIECES;
    }

    /** Whether enough is left for a failover. */
    boolean coversFailover() {
        return wholePieces() * PIECE >= 2 * DiskRoom.BYTES;
    }

    /**
     * Releases a piece and takes it back, which shows without using up space that released space can be written. If root has filled
     * the blocks that ext4 reserves for it, that needs CAP_SYS_RESOURCE.
     */
    void rehearse() throws IOException {
        FileChannel written;
        synchronized (RESIZING) {
            release();
            written = FileChannel.open(addPiece());
        }
        try (written) {
            written.force(true);
        }
    }

    /** Also replaces a piece that a full disk or a crash has cut short. */
    private Path addPiece() throws IOException {
        // Random bytes, because a file system may compress.
        byte[] content = new byte[PIECE];
        new SplittableRandom().nextBytes(content);
        synchronized (RESIZING) {
            return Files.write(piece(Math.min(wholePieces(), PIECES - 1)), content);
        }
    }

    private int wholePieces() {
        int count = 0;
        while (count < PIECES && piece(count).toFile().length() == PIECE) {
            count++;
        }
        return count;
    }

    private Path piece(int number) {
        return directory.resolve(String.valueOf(number));
    }
}
