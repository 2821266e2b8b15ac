package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shipped .tar.gz file, unpacked somewhere else than at /. */
@Tag("thorough")
class UnpackedAnywhereIT {
    /** One for each ahead-of-time cache. */
    private static final List<String> COMMANDS = List.of("--version", "start --version", "elect --version");

    private final Path root;

    UnpackedAnywhereIT(@TempDir Path directory) {
        root = directory.resolve("some where");
    }

    @BeforeEach
    @Timeout(value = Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void unpack() {
        Programs.run(
                "sh",
                "-c",
                "mkdir \"$1\" && tar -C \"$1\" -xzf \"$0\"/*.tar.gz",
                Shipped.packages().toString(),
                root.toString());
        assumeTrue(
                Programs.attempt(List.of(root + "/opt/quorumvip/jre/bin/java", "-version"), Duration.ofMinutes(1))
                        .succeeded(),
                "skipped: the packages' runtime needs a newer C library than this machine has");
    }

    @Test
    void theJvmAcceptsEachCache() {
        assertThat(run("ls opt/quorumvip/lib")).contains("quorumvip.aot", "commands.aot", "elector.aot");
        for (String command : COMMANDS) {
            assertThat(run("JAVA_OPTS='-XX:AOTMode=on -Xlog:class+load' usr/bin/quorumvip " + command
                            + " | grep -F 'cli.QuorumVip source'"))
                    .contains("shared objects file");
        }
    }

    @Test
    void theAgentServesAnAddress() {
        run("'" + Shipped.script("smoke-test") + "' usr/bin/quorumvip");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm $caches",
                "truncate --size 0 $caches",
                "truncate --size 1M $caches",
                "for cache in $caches; do head -c 1M /dev/urandom > $cache; done",
                "touch opt/quorumvip/lib/*.jar"
            })
    void aCacheThatIsMissingDamagedOrStaleOnlyCostsTime(String damage) {
        run("caches=$(echo opt/quorumvip/lib/*.aot); " + damage);
        expectOnlyTheVersion();
    }

    @Test
    void theCacheOfAnotherBuildIsNotUsed() {
        Path foreign = Launcher.path().resolveSibling("../cli/target/lib/commands.aot");
        assumeTrue(Files.exists(foreign), "skipped: the checkout has no ahead-of-time cache");
        run("cp '" + foreign + "' opt/quorumvip/lib/");
        expectOnlyTheVersion();
        assertThat(run("JAVA_OPTS=-Xlog:class+load usr/bin/quorumvip --version | grep -F 'cli.QuorumVip source'"))
                .contains("source: file:");
    }

    private void expectOnlyTheVersion() {
        assertThat(run("usr/bin/quorumvip --version")).isEqualTo("quorumvip " + Shipped.buildId() + "\n");
    }

    private String run(String commandLine) {
        Programs.Outcome outcome = Programs.attempt(
                List.of("env", "--unset=JAVA_OPTS", "--chdir=" + root, "sh", "-c", commandLine), Duration.ofMinutes(3));
        assertThat(outcome.exitCode())
                .as("%s: %s", commandLine, outcome.output())
                .isZero();
        return outcome.output();
    }
}
