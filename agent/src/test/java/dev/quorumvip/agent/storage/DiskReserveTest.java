package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskReserveTest {
    private final TinyFileSystem disk;
    private final Path path;
    private DataDirectory directory;

    DiskReserveTest(@TempDir Path mountPoint) throws IOException {
        disk = TinyFileSystem.mount(mountPoint, "8m,nr_inodes=200");
        path = mountPoint.resolve("data");
        directory = open();
        directory.reserve().refill();
    }

    private DataDirectory open() {
        return DataDirectory.open(path, new Random(1), InstantSource.system());
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
        disk.close();
    }

    @Test
    void anAgentRestartsOnADiskThatKeepsFillingUp() throws IOException {
        StoredIdentity identity = directory.identity();
        for (int i = 0; i < 10; i++) {
            directory.close();
            disk.fill();
            directory = open();
            disk.fill();
            assertThat(directory.sessionSequence().next()).isPositive();
            assertThat(directory.identity()).isEqualTo(identity);
        }
    }

    @Test
    void rehearsalsReportAFullDiskAndUseNothingUp() throws IOException {
        assertThat(directory.rehearse()).isFalse();
        for (int i = 0; i < 3; i++) {
            disk.fill();
            assertThat(directory.rehearse()).isTrue();
        }
        assertThat(directory.reserve().isWhole()).isTrue();
    }

    @Test
    void aDiskWithoutFreeInodesIsFullToo() throws IOException {
        for (int i = 0; i < 3; i++) {
            disk.useUpInodes();
            directory.reserve().refill();
            assertThat(directory.rehearse()).isTrue();
        }
        assertThat(directory.reserve().isWhole()).isTrue();

        directory.close();
        directory = open();
        disk.useUpInodes();
        assertThat(directory.sessionSequence().next()).isPositive();
    }

    @Test
    void theWarningLastsUntilTheReserveIsWholeAgain() throws IOException {
        disk.fill();
        directory.reserve().cover(() -> DiskRoom.require(path));
        directory.reserve().refill();
        assertThat(DiskRoom.seemsFree(path)).isTrue();
        assertThat(directory.rehearse()).isTrue();

        disk.makeRoom();
        directory.reserve().refill();
        assertThat(directory.rehearse()).isFalse();
    }

    @Test
    void withoutAReserveTheDiskIsFull() throws IOException {
        WholeFile.deleteTree(path.resolve(DiskReserve.FILE_NAME));
        disk.fill();
        assertThatThrownBy(directory::rehearse).hasMessageContaining("full");
        assertThatThrownBy(directory.sessionSequence()::next).hasMessageContaining("full");
    }

    @Test
    void otherFailuresReleaseNothing() {
        assertThatThrownBy(() -> directory.reserve().cover(() -> Files.createFile(path.resolve("no/such"))))
                .isInstanceOf(IOException.class);
        assertThat(directory.reserve().isWhole()).isTrue();
    }
}
