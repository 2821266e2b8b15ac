package dev.quorumvip.agent.raft.workaround;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a last log entry that a power cut has left incomplete. It was never synced, and so never acknowledged. Ratis 3.3.0
 * does that only if the file ends within the entry, but it fills its segments with zeros in advance.
 *
 * <p>A segment is a header, and then for each entry its length as a varint, its bytes, and the CRC-32C of both. An entry counts
 * as incomplete only if its end or one of its sectors is still zeros, and no intact entry follows. Anything else is damage.
 */
public final class TornTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);

    /** A disk writes a sector as a whole, but may write sectors in any order. */
    private static final int SECTOR = 512;

    private static final int CHECKSUM_BYTES = Integer.BYTES;

    /** The longest varint of an entry's length. */
    private static final int LENGTH_BYTES = 3;

    /** More than the largest entry. */
    private static final int LENGTH_MAX = 1 << 19;

    /** The segment, followed by enough zeros for any entry that begins in it. */
    private final byte[] bytes;

    private final int size;

    /** The offset after the last byte that is not zero. */
    private final int written;

    /** The offsets of an entry's bytes, without its length and checksum. */
    private record Extent(int start, int end) {}

    private TornTail(byte[] segment) {
        size = segment.length;
        bytes = Arrays.copyOf(segment, size + LENGTH_BYTES + LENGTH_MAX + CHECKSUM_BYTES);
        int end = size;
        while (end > 0 && segment[end - 1] == 0) {
            end--;
        }
        written = end;
    }

    /**
     * Runs before Ratis opens the log. Closed segments were synced before they got their names.
     *
     * @throws CorruptedFileException if the open segment is damaged. It is then unchanged
     */
    public static void remove(RaftStorage storage) throws IOException {
        for (LogSegmentPath segment : LogSegmentPath.getLogSegmentPaths(storage)) {
            if (String.valueOf(segment.getPath().getFileName()).startsWith("log_inprogress_")) {
                remove(segment.getPath());
            }
        }
    }

    static void remove(Path file) throws IOException {
        TornTail segment = new TornTail(Files.readAllBytes(file));
        int end = segment.endOfIntactEntries();
        if (end >= segment.written) {
            return;
        }
        if (!segment.isTornAt(end)) {
            throw new CorruptedFileException(file.toFile(), "the entry at offset " + end + " is damaged");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end).force(true);
        }
        LOG.atWarn()
                .addKeyValue("file", file)
                .addKeyValue("offset", end)
                .log(
                        "removed an incomplete last entry from the Raft log. It was never acknowledged, so no data is lost");
    }

    private int endOfIntactEntries() {
        int at = SegmentedRaftLogFormat.getHeaderLength();
        for (Optional<Extent> entry = intactAt(at); entry.isPresent(); entry = intactAt(at)) {
            at = entry.get().end() + CHECKSUM_BYTES;
        }
        return at;
    }

    private boolean isTornAt(int at) {
        boolean intactFollows = IntStream.range(at + 1, written)
                .anyMatch(later -> intactAt(later).isPresent());
        return !intactFollows && !hasOnlyAWrongLength(at) && (lacksItsEnd(at) || lacksASector(at));
    }

    /** A length that has become too large makes a complete entry look like the beginning of a longer one. */
    private boolean hasOnlyAWrongLength(int at) {
        return IntStream.rangeClosed(at + 1, at + LENGTH_BYTES)
                .anyMatch(start -> IntStream.rangeClosed(written - CHECKSUM_BYTES, written)
                        .anyMatch(end -> end > start && isIntact(new Extent(start, end))));
    }

    private boolean lacksItsEnd(int at) {
        return extentAt(at)
                .filter(entry -> {
                    // As far as the checksum is there, it must be right.
                    int present = Math.max(0, written - entry.end());
                    return present < CHECKSUM_BYTES
                            && Arrays.equals(bytes, entry.end(), entry.end() + present, checksum(entry), 0, present);
                })
                .isPresent();
    }

    /** The sector in which the entry begins has the entries before it, too. */
    private boolean lacksASector(int at) {
        for (int from = at, to = (at / SECTOR + 1) * SECTOR; to < written; from = to, to += SECTOR) {
            if (IntStream.range(from, to).allMatch(offset -> bytes[offset] == 0)) {
                return true;
            }
        }
        return false;
    }

    private Optional<Extent> intactAt(int at) {
        return at < written ? extentAt(at).filter(this::isIntact) : Optional.empty();
    }

    private Optional<Extent> extentAt(int at) {
        try {
            CodedInputStream input = CodedInputStream.newInstance(bytes, at, LENGTH_BYTES);
            int length = input.readRawVarint32();
            int start = at + input.getTotalBytesRead();
            // A length of which only the first byte was written may be zero.
            return length <= LENGTH_MAX && bytes[at] != 0
                    ? Optional.of(new Extent(start, start + length))
                    : Optional.empty();
        } catch (IOException notALength) {
            return Optional.empty();
        }
    }

    private boolean isIntact(Extent entry) {
        int end = entry.end() + CHECKSUM_BYTES;
        return end <= size && Arrays.equals(bytes, entry.end(), end, checksum(entry), 0, CHECKSUM_BYTES);
    }

    private byte[] checksum(Extent entry) {
        int length = entry.end() - entry.start();
        CRC32C crc = new CRC32C();
        for (int left = CodedOutputStream.computeUInt32SizeNoTag(length), rest = length;
                left > 0;
                left--, rest >>>= 7) {
            crc.update(left > 1 ? rest | 0x80 : rest);
        }
        crc.update(bytes, entry.start(), length);
        return ByteBuffer.allocate(CHECKSUM_BYTES).putInt((int) crc.getValue()).array();
    }
}
