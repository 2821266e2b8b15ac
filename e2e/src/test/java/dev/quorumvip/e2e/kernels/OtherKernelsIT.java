package dev.quorumvip.e2e.kernels;

import static dev.quorumvip.e2e.packaging.Shipped.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Boots each of Debian's kernels once, and runs the fence's tests there. The consoles stay in {@code target/e2e/kernels}. */
@Tag("size")
class OtherKernelsIT {
    private static final Path CHECKOUT = Launcher.path().resolveSibling("..").normalize();
    private static final Duration TO_FETCH = Duration.ofMinutes(10);
    private static final Duration TO_RUN = Duration.ofMinutes(25);
    private static final List<String> TESTS = List.of(
            "dev.quorumvip.agent.linux.nftables.NftFenceKernelTest",
            "dev.quorumvip.agent.linux.nftables.FenceWatchTest",
            "dev.quorumvip.agent.linux.nftables.FlushKernelTest",
            "dev.quorumvip.agent.linux.nftables.TrackedConnectionsTest",
            "dev.quorumvip.agent.app.node.FenceSetupTest",
            OneAgent.class.getName());

    @ParameterizedTest
    @CsvSource({"trixie, 6.12, true", "bookworm, 6.1, true", "bullseye, 5.10, false"})
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void theFenceWorks(String suite, String version, boolean hasOwnedTables) throws IOException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "skipped: the emulated machine runs amd64 programs");
        Programs.Outcome fetched = Programs.attempt(List.of(script("debian-kernel"), suite), TO_FETCH);
        assumeTrue(fetched.succeeded(), () -> "skipped: cannot fetch Linux " + version + ": " + fetched.output());

        // Unlike Programs, timeout(1) also ends the emulator.
        List<String> command = new ArrayList<>(List.of(
                "timeout",
                TO_RUN.toSeconds() + "s",
                script("run-on-kernel"),
                fetched.output().lines().toList().getLast(),
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + CHECKOUT.resolve("packaging/command.jvm"),
                "-XX:-BytecodeVerificationRemote",
                "-Xms256m",
                "-D" + Launcher.HOME_PROPERTY + "=" + CHECKOUT,
                "-cp",
                CHECKOUT.resolve("agent/target/test-classes") + ":" + System.getProperty("java.class.path"),
                Guest.class.getName()));
        command.addAll(TESTS);
        if (!hasOwnedTables) {
            command.add("!owned-tables");
        }
        Programs.Outcome guest = Programs.attempt(command, TO_RUN.plusMinutes(1));

        Path consoles = Files.createDirectories(Path.of("target", "e2e", "kernels"));
        Files.writeString(consoles.resolve(suite + ".log"), guest.output());
        assertThat(guest.exitCode()).as(guest::output).isZero();
        assertThat(guest.output()).contains("Linux " + version + ".");
    }
}
