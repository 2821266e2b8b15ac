package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WaitingWriteTest {
    private final Path directory;
    private final Path file;

    WaitingWriteTest(@TempDir Path directory) {
        this.directory = directory;
        this.file = directory.resolve("record");
    }

    @Test
    void waitsWhileTheDiskIsFullOrReadOnlyAndKeepsTheFormerContent() throws IOException {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory)) {
            write(file, "old");
            Queue<WaitingWrite.Write<IOException>> beforeEachAttempt =
                    new ArrayDeque<>(List.of(disk::fill, disk::makeReadOnly, () -> {
                        disk.makeWritable();
                        disk.makeRoom();
                    }));

            WaitingWrite.run(directory, () -> true, () -> {
                assertThat(file).hasContent("old");
                beforeEachAttempt.remove().run();
                write(file, "new");
            });

            assertThat(beforeEachAttempt).isEmpty();
            assertThat(file).hasContent("new");
        }
    }

    @Test
    void failsWhenItIsNotWantedAndLeavesNoPartOfTheFile() throws IOException {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory)) {
            disk.fill();

            assertThatThrownBy(() -> WaitingWrite.run(directory, () -> false, () -> write(file, "new")))
                    .hasMessageContaining("No space left");

            assertThat(directory).isDirectoryNotContaining("glob:**/record*");
        }
    }

    @Test
    void doesNotWaitForOtherFailures() {
        assertThatThrownBy(() -> WaitingWrite.run(directory, () -> true, () -> write(file.resolve("below"), "new")))
                .isInstanceOf(NoSuchFileException.class);
    }

    private static void write(Path file, String text) throws IOException {
        WholeFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
