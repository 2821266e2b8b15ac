package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageExceptionTest {
    @Test
    void givesTheCauseWithoutAClassName(@TempDir Path path) {
        assertThat(StorageException.of(path, new IOException("Input/output error")))
                .hasMessage(path + " cannot be read or written: Input/output error");
        assertThat(StorageException.of(path, new NoSuchFileException("/a/b")))
                .hasMessage(path + " cannot be read or written: /a/b: no such file or directory");
    }
}
