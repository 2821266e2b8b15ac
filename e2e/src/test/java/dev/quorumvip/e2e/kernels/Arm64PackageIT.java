package dev.quorumvip.e2e.kernels;

import static dev.quorumvip.e2e.packaging.Shipped.script;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.packaging.Shipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the arm64 .deb on an emulated Debian 13, and runs its systemd service with the default settings. The console stays in
 * {@code target/e2e/kernels}.
 */
@Tag("size")
class Arm64PackageIT {
    private static final Path SCENARIO = Path.of("src/test/resources/dev/quorumvip/e2e/kernels/install-and-serve.sh");
    private static final Duration TO_FETCH = Duration.ofMinutes(10);
    private static final Duration TO_RUN = Duration.ofMinutes(25);

    @Test
    @Timeout(value = 70, unit = TimeUnit.MINUTES)
    void servesAVipAndFencesItWhileTheAgentIsPaused(@TempDir Path directory) throws IOException {
        Path deb = directory.resolve("quorumvip.deb");
        Shipped.buildDeb("arm64", deb);
        String kernel = fetch(script("debian-kernel"), "trixie", "arm64");
        String root = fetch(script("debian-root"), "--emulated", "arm64", "trixie");

        // Unlike Programs, timeout(1) also ends the emulator.
        Programs.Outcome guest = Programs.attempt(
                List.of(
                        "timeout",
                        TO_RUN.toSeconds() + "s",
                        script("run-on-kernel"),
                        "--root",
                        root,
                        kernel,
                        "bash",
                        SCENARIO.toString(),
                        "/host" + deb.toRealPath()),
                TO_RUN.plusMinutes(1));

        Path consoles = Files.createDirectories(Path.of("target", "e2e", "kernels"));
        Files.writeString(consoles.resolve("arm64.log"), guest.output());
        assertThat(guest.exitCode()).as(guest::output).isZero();
        assertThat(guest.output())
                .containsSubsequence(
                        "machine: aarch64",
                        "package: arm64 install ok installed",
                        "seen: the VIP answers",
                        "seen: the VIP is bound",
                        "quorumvip_fence_layer_armed{layer=\"nftables\"} 1",
                        "seen: the VIP of the paused agent is silent",
                        "seen: the machine's own address answers",
                        "seen: the VIP is still bound",
                        "seen: the VIP answers again",
                        "seen: the stopped agent has removed the VIP")
                .contains("NRestarts=0", "Result=success");
    }

    /** Runs a script that prints a directory as its last line. */
    private static String fetch(String... command) {
        Programs.Outcome fetched = Programs.attempt(List.of(command), TO_FETCH);
        assertThat(fetched.exitCode()).as(fetched::output).isZero();
        return fetched.output().lines().toList().getLast();
    }
}
