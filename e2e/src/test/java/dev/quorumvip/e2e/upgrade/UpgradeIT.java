package dev.quorumvip.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.packaging.FormerRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@code bin/upgrade-test} with the unmodified previous release. */
@Tag("thorough")
@Tag("long")
@Timeout(value = UpgradeIT.LIMIT_MINUTES + 1, unit = TimeUnit.MINUTES)
class UpgradeIT {
    /** Includes the time to build the release. */
    static final int LIMIT_MINUTES = 20;

    @Test
    void agentsOfThePreviousReleaseAreReplacedAndComeBack() {
        upgrade();
    }

    @Test
    void aClusterWithoutASecretGetsOne() {
        upgrade("--no-secret");
    }

    private static void upgrade(String... options) {
        FormerRelease from = FormerRelease.previous();
        from.assumeInRepository();
        List<String> command = new ArrayList<>(List.of(
                Launcher.path().resolveSibling("upgrade-test").toString(),
                "--as-is",
                "--profile",
                "conservative",
                from.version()));
        command.addAll(List.of(options));
        Programs.Outcome upgrade = Programs.attempt(command, Duration.ofMinutes(LIMIT_MINUTES));
        System.out.println(upgrade.output());
        assertThat(upgrade.exitCode()).as(upgrade.output()).isZero();
    }
}
