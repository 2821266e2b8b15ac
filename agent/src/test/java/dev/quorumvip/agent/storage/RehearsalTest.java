package dev.quorumvip.agent.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.files.WholeFile;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal's rehearsed write. {@code FullDiskIT} covers a full disk. */
class RehearsalTest {
    private final Path path;
    private final DataDirectory directory;
    private final LoopBench bench = new LoopBench();
    private final List<Throwable> faults = new CopyOnWriteArrayList<>();
    private final FileJournal journal;

    RehearsalTest(@TempDir Path parent) {
        path = parent.resolve("data");
        directory = DataDirectory.open(path, new Random(1), InstantSource.system());
        journal = new FileJournal(directory, bench.loop, new DiskLatency(System::nanoTime), took -> {}, faults::add);
    }

    @AfterEach
    void close() {
        journal.close();
        directory.close();
        bench.close();
    }

    @Test
    void leavesADirectoryThatOpensAgain() throws Exception {
        assertThat(rehearse()).isInstanceOf(DiskRehearsal.Result.Written.class);
        assertThat(rehearse()).isInstanceOf(DiskRehearsal.Result.Written.class);
        StoredIdentity identity = directory.identity();
        directory.close();
        try (DataDirectory again = DataDirectory.open(path, new Random(2), InstantSource.system())) {
            assertThat(again.identity()).isEqualTo(identity);
        }
    }

    @Test
    void reportsADeletedDirectoryWithoutEndingTheAgent() throws Exception {
        WholeFile.deleteTree(path);
        assertThat(rehearse()).isInstanceOfSatisfying(DiskRehearsal.Result.Failed.class, failed -> {
            assertThat(failed.state()).isEqualTo(DiskState.FAILING);
            assertThat(failed.error()).contains(path.toString(), "no such file");
        });
        assertThat(faults).isEmpty();
    }

    private DiskRehearsal.Result rehearse() throws Exception {
        CompletableFuture<DiskRehearsal.Result> result = new CompletableFuture<>();
        journal.rehearse(result::complete);
        return result.get(1, TimeUnit.MINUTES);
    }
}
