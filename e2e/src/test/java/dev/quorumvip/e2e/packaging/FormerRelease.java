package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A release in packaging/releases.txt, as {@code bin/lib/release.sh} reads and builds it. */
public record FormerRelease(String version) {
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** Oldest first. */
    public static List<FormerRelease> all() {
        return attempt("former_releases", "")
                .output()
                .lines()
                .map(FormerRelease::new)
                .toList();
    }

    public static FormerRelease previous() {
        return all().getLast();
    }

    public void assumeInRepository() {
        assumeTrue(isInRepository(), "skipped: " + version() + " is not in this repository (a shallow clone?)");
    }

    private boolean isInRepository() {
        return attempt("is_in_repository \"$1\"", version).succeeded();
    }

    /** The directory with the .deb file that its own {@code bin/package} writes. */
    Path packages() {
        return Path.of(lastLine("build_release_package \"$1\"; echo \"$former/dist\""));
    }

    private String lastLine(String script) {
        Programs.Outcome outcome = attempt(script, version);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output().lines().toList().getLast();
    }

    private static Programs.Outcome attempt(String script, String argument) {
        String prelude = "source \"$0/toolchain.sh\"; source \"$0/release.sh\"; ";
        String scripts = Launcher.path().resolveSibling("lib").toString();
        return Programs.attempt(List.of("bash", "-euo", "pipefail", "-c", prelude + script, scripts, argument), LIMIT);
    }
}
