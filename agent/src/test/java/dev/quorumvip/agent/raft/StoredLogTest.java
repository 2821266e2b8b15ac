package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading beside a running peer, which renames its open segment when it closes it. */
class StoredLogTest {
    private final Path group;
    private final Path open;
    private final Path closed;

    StoredLogTest(@TempDir Path group) throws IOException {
        this.group = group;
        this.open = Files.createDirectory(group.resolve("current")).resolve("log_inprogress_0");
        this.closed = open.resolveSibling("log_0-7");
        Files.writeString(open, "entries");
    }

    @Test
    void startsAgainIfASegmentVanishesBeforeItIsOpened() throws IOException {
        String read = StoredLog.whileNamesStay(group, directory -> Files.readString(closeSegment() ? open : closed));

        assertThat(read).isEqualTo("entries");
    }

    @Test
    void discardsAResultThatMayLackARenamedSegment() throws IOException {
        String read = StoredLog.whileNamesStay(group, directory -> closeSegment() ? "" : Files.readString(closed));

        assertThat(read).isEqualTo("entries");
    }

    @Test
    void reportsAFailureThatNoRenamingExplains() {
        assertThatIOException()
                .isThrownBy(() -> StoredLog.whileNamesStay(group, directory -> Files.readString(closed)))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void givesUpIfTheFilesKeepChanging() {
        assertThatIOException()
                .isThrownBy(() -> StoredLog.whileNamesStay(
                        group, directory -> Files.createTempFile(directory.resolve("current"), "log_", "")))
                .withMessageEndingWith("keep changing");
    }

    /** False if it is closed already. */
    private boolean closeSegment() throws IOException {
        if (Files.exists(closed)) {
            return false;
        }
        Files.move(open, closed);
        return true;
    }
}
