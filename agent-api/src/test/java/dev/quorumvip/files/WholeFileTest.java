package dev.quorumvip.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    private final Path directory;

    WholeFileTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void replacesContentAndMode() throws IOException {
        Path file = directory.resolve("file");
        WholeFile.write(file, "old", "r--r--r--");
        WholeFile.write(file, "new", "rw-r-----");

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    @Test
    void theDraftIsHiddenAndPrivateAndAFailureKeepsTheOldContent() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");

        assertThatThrownBy(() -> WholeFile.write(file, new byte[] {1}, draft -> {
                    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("file", ".file.tmp");
                    assertThat(draft.readAttributes().permissions())
                            .isEqualTo(PosixFilePermissions.fromString("rw-------"));
                    throw new IOException("no such user");
                }))
                .hasMessage("no such user");

        assertThat(file).hasContent("old");
        assertThat(directory.toFile().list()).containsExactly("file");
    }
}
