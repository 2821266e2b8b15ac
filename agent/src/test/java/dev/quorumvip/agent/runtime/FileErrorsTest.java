package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
    /** Without root, {@code quorumvip doctor} recognizes "permission denied" and skips the problem. */
    @Test
    void givesTheCauseThatJavaPutsOnlyInTheClassName() {
        assertThat(FileErrors.cause(new AccessDeniedException("/etc/secret"))).isEqualTo("permission denied");
        assertThat(FileErrors.withFile(new NoSuchFileException("/etc/secret")))
                .isEqualTo("/etc/secret: no such file or directory");
    }

    @Test
    void prefersTheSystemsOwnWords() {
        assertThat(FileErrors.withFile(new FileSystemException("/data", null, "Read-only file system")))
                .isEqualTo("/data: Read-only file system");
        assertThat(FileErrors.withFile(new IOException("Input/output error"))).isEqualTo("Input/output error");
    }

    @Test
    void namesTheClassOfAnErrorWithoutAMessage() {
        assertThat(FileErrors.cause(new IOException())).isEqualTo("java.io.IOException");
    }
}
