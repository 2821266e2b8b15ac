package dev.quorumvip.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.bench.failover.FailoverBench;
import dev.quorumvip.bench.scale.ScaleBench;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.RunName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of each benchmark as little as it takes: it measures something, writes it all down, and leaves nothing behind. */
@Tag("thorough")
class BenchIT {
    @Test
    void measuresOneTrialAndLeavesNothingBehind(@TempDir Path output) throws Exception {
        List<String> before = namespacesOfThisThread();
        int exit = FailoverBench.execute(
                "--trials",
                "1",
                "--profiles",
                "conservative",
                "--faults",
                "partition",
                "--seed",
                "1",
                "--output",
                output.toString());
        assertThat(exit).isZero();
        List<String> trials = Files.readAllLines(output.resolve("trials.csv"));
        assertThat(trials).hasSize(3);
        List<String> names = List.of(trials.getFirst().split(","));
        List<String> partition = List.of(trials.get(1).split(","));
        assertThat(partition).contains("partition", "quorum-vip conservative");
        double outage = Double.parseDouble(partition.get(names.indexOf("outage_ms")));
        assertThat(outage).isPositive();
        assertThat(Integer.parseInt(partition.get(names.indexOf("replies_lost"))))
                .isPositive();
        assertThat(output.resolve("failover.md")).content().contains("| partition", "bin/bench failover");
        assertThat(output.resolve("failover.svg")).isNotEmptyFile();
        assertThat(namespacesOfThisThread()).isSubsetOf(before);
        assertThat(output.resolve("stages")).isEmptyDirectory();
    }

    @Test
    void measuresHowItGrowsAndLeavesNothingBehind(@TempDir Path output) throws Exception {
        List<String> before = namespacesOfThisThread();
        // The shorter leases of other profiles may run out on a busy machine, and the virtual IPs are spread otherwise
        // then.
        int exit = ScaleBench.execute(
                "--parts",
                "failovers",
                "--vips",
                "6",
                "--profile",
                "conservative",
                "--seconds",
                "1",
                "--kills",
                "1",
                "--output",
                output.toString());
        assertThat(exit).isZero();
        String row = Files.readAllLines(output.resolve("scale.md")).stream()
                .filter(line -> line.startsWith("| 6 |"))
                .findFirst()
                .orElseThrow();
        List<String> cells = Stream.of(row.split("\\|")).map(String::strip).toList();
        assertThat(cells.get(2)).as("spread").isEqualTo("1 to 2");
        assertThat(Double.parseDouble(cells.get(5).split(" ", 2)[0]))
                .as("memory")
                .isBetween(50.0, 400.0);
        assertThat(cells.get(10)).as("with two").isEqualTo("0");
        assertThat(cells.get(11)).as("interrupted").isEqualTo("0, 0");
        assertThat(output.resolve("scale.svg")).isNotEmptyFile();
        assertThat(namespacesOfThisThread()).isSubsetOf(before);
    }

    @Test
    @Tag("size")
    void timesCommandsAndFollowsMemory(@TempDir Path output) throws Exception {
        assertThat(ScaleBench.execute(
                        "--parts=operations,memory",
                        "--vips=3",
                        "--nodes=3",
                        "--changes=100",
                        "--profile=conservative",
                        "--output=" + output))
                .isZero();

        assertThat(Files.readString(output.resolve("operations.md")))
                .containsPattern("\\| 3 \\| yes (\\| \\d+ \\(\\d+\\) ){7}\\| \\d+ \\|");
        assertThat(Files.readString(output.resolve("memory.md"))).containsPattern("\\| 100 \\| \\d{2,3} \\|");
    }

    /** Other tests make theirs meanwhile. */
    private static List<String> namespacesOfThisThread() {
        return NetworkNamespace.names().stream()
                .filter(name -> name.startsWith(RunName.ofThisThread()))
                .toList();
    }
}
