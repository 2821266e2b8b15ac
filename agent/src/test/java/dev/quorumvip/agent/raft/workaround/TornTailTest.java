package dev.quorumvip.agent.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TornTailTest {
    private static final int SEGMENT_BYTES = 4096;
    private static final int SECTOR = 512;

    private final Path file;

    TornTailTest(@TempDir Path directory) {
        file = directory.resolve("log_inprogress_0");
    }

    /** A segment as Ratis writes it, with entries of these sizes, and without the zeros after them. */
    private byte[] segment(int... sizes) throws IOException {
        Files.deleteIfExists(file);
        try (var out = new SegmentedRaftLogOutputStream(
                file.toFile(), false, SEGMENT_BYTES, SEGMENT_BYTES, ByteBuffer.allocateDirect(SEGMENT_BYTES))) {
            for (int index = 0; index < sizes.length; index++) {
                out.write(LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setLogData(ByteString.copyFromUtf8("x".repeat(sizes[index]))))
                        .build());
            }
        }
        return Files.readAllBytes(file);
    }

    private void writeWithZeros(byte[] bytes) throws IOException {
        Files.write(file, Arrays.copyOf(bytes, SEGMENT_BYTES));
    }

    private int entriesThatRatisReads() throws IOException {
        return LogSegment.readSegmentFile(
                file.toFile(),
                LogSegmentPath.matchLogSegment(file).getStartEnd(),
                SizeInBytes.valueOf("256KB"),
                CorruptionPolicy.EXCEPTION,
                null,
                null);
    }

    /** If this fails, Ratis has been fixed. */
    @Test
    void ratisRefusesAnIncompleteEntryBeforeZeros() throws IOException {
        byte[] whole = segment(40, 40);
        writeWithZeros(Arrays.copyOf(whole, whole.length - 20));
        assertThatThrownBy(this::entriesThatRatisReads).isInstanceOf(ChecksumException.class);
    }

    /** With 120 bytes of data, the length is 128, whose first byte alone means zero. */
    @ParameterizedTest
    @ValueSource(ints = {40, 120, 200})
    void removesEveryPrefixOfTheLastEntry(int size) throws IOException {
        int intact = segment(40).length;
        byte[] whole = segment(40, size);
        for (int end = intact; end < whole.length; end++) {
            for (int length : new int[] {end, SEGMENT_BYTES}) {
                Files.write(file, Arrays.copyOf(Arrays.copyOf(whole, end), length));
                TornTail.remove(file);
                assertThat(entriesThatRatisReads()).as("cut at %d", end).isEqualTo(1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void removesALastEntryWithAnUnwrittenSector(int sector) throws IOException {
        int intact = segment(40).length;
        byte[] bytes = segment(40, 4 * SECTOR);
        Arrays.fill(bytes, Math.max(intact, sector * SECTOR), (sector + 1) * SECTOR, (byte) 0);
        writeWithZeros(bytes);
        TornTail.remove(file);
        assertThat(entriesThatRatisReads()).isEqualTo(1);
    }

    @Test
    void leavesAnIntactSegmentAlone() throws IOException {
        writeWithZeros(segment(40, 200));
        byte[] before = Files.readAllBytes(file);
        TornTail.remove(file);
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void refusesEveryFlippedBit() throws IOException {
        byte[] whole = segment(20, 130, 130);
        for (int bit = SegmentedRaftLogFormat.getHeaderLength() * 8; bit < whole.length * 8; bit++) {
            byte[] bytes = whole.clone();
            bytes[bit / 8] ^= (byte) (1 << (bit % 8));
            assertRefused(bytes, "bit " + bit);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void refusesALostSectorBeforeAnIntactEntry(int sector) throws IOException {
        byte[] bytes = segment(3 * SECTOR, 40);
        Arrays.fill(bytes, sector * SECTOR, (sector + 1) * SECTOR, (byte) 0);
        assertRefused(bytes, "sector " + sector);
    }

    private void assertRefused(byte[] bytes, String damage) throws IOException {
        writeWithZeros(bytes);
        assertThatThrownBy(() -> TornTail.remove(file), damage).isInstanceOf(CorruptedFileException.class);
        assertThat(file).hasSize(SEGMENT_BYTES);
    }
}
