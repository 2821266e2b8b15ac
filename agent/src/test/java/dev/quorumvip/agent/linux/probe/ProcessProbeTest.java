package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ProcessCheck;
import dev.quorumvip.agent.placement.health.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessProbeTest {
    private final Path directory;
    private long now;

    ProcessProbeTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void followsARealProcessWithALongName() throws Exception {
        String name = "p" + ProcessHandle.current().pid() + "-with-a-long-name";
        Path program = Files.createSymbolicLink(directory.resolve(name), Path.of("/bin/sh"));
        Probe probe = probe(name, Path.of("/proc"), CheckTiming.KERNEL_DEFAULT);
        Process process = new ProcessBuilder(program.toString(), "-c", "echo; read line").start();
        try {
            assertThat(process.getInputStream().read()).isEqualTo('\n');
            assertThat(probe.run().reason()).isEqualTo("process " + process.pid() + " is running");
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(probe.run().reason()).startsWith("no process is named " + name);
    }

    @Test
    void ignoresZombiesAndSimilarNames() throws Exception {
        process(10, "nginx", 'Z');
        process(11, "nginx-debug", 'S');
        process(12, "nginx) S (", 'S');
        assertThat(probe("nginx", directory, CheckTiming.KERNEL_DEFAULT).run().passed())
                .isFalse();
    }

    @Test
    void anotherProcessOfTheNameTakesOverWithoutAFailure() throws Exception {
        Probe probe = probe("nginx", directory, CheckTiming.KERNEL_DEFAULT);
        process(10, "nginx", 'S');
        assertThat(probe.run().reason()).isEqualTo("process 10 is running");
        process(10, "other", 'S');
        process(11, "nginx", 'R');
        assertThat(probe.run().reason()).isEqualTo("process 11 is running");
    }

    @Test
    void searchesLessOftenOnlyOnceTheCheckFails() throws Exception {
        Probe probe = probe("nginx", directory, CheckTiming.DEFAULT);
        for (int misses = 2; misses <= 3; misses++) {
            process(10, "nginx", 'Z');
            for (int i = 0; i < misses; i++) {
                assertThat(probe.run().passed()).isFalse();
            }
            process(10, "nginx", 'S');
            assertThat(probe.run().passed()).isEqualTo(misses < CheckTiming.DEFAULT.failureThreshold());
        }
        now += ProcessAttempt.SEARCH_AGAIN.toNanos();
        assertThat(probe.run().passed()).isTrue();
    }

    @Test
    void saysThatAContainerHidesProcesses() throws Exception {
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("self/ns")).resolve("pid"), Path.of("pid:[4026532201]"));
        assertThat(probe("nginx", directory, CheckTiming.KERNEL_DEFAULT).run().reason())
                .contains("hostPID");
    }

    private void process(int pid, String name, char state) throws IOException {
        Path entry = Files.createDirectories(directory.resolve(Integer.toString(pid)));
        Files.writeString(entry.resolve("stat"), pid + " (" + name + ") " + state + " 1 10 10 0 -1 4194560\n");
    }

    private Probe probe(String name, Path proc, CheckTiming timing) {
        return new NetworkProbe(
                new ProcessAttempt(new ProcessCheck("proxy", name, timing), proc, () -> now),
                () -> now,
                timing.timeout());
    }
}
