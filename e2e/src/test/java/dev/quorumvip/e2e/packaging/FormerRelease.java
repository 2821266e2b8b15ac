package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A release in packaging/releases.txt, as {@code bin/lib/release.sh} reads and builds it. */
public enum FormerRelease {
    OLDEST,
    PREVIOUS;

    private static final Duration LIMIT = Duration.ofMinutes(15);

    public String version() {
        return lastLine("echo \"$release\"");
    }

    public void assumeInRepository() {
        assumeTrue(isInRepository(), "skipped: " + version() + " is not in this repository (a shallow clone?)");
    }

    boolean isInRepository() {
        return attempt("is_in_repository \"$release\"").succeeded();
    }

    /** The directory with the .deb file that its own {@code bin/package} writes. */
    Path packages() {
        return Path.of(lastLine("build_release_package \"$release\"; echo \"$former/dist\""));
    }

    private String lastLine(String script) {
        Command.Outcome outcome = attempt(script);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output().lines().toList().getLast();
    }

    private Command.Outcome attempt(String script) {
        String prelude = "source \"$0/toolchain.sh\"; source \"$0/release.sh\"; release=$" + name() + "_RELEASE; ";
        String scripts = Launcher.path().resolveSibling("lib").toString();
        return Command.attempt(List.of("bash", "-euo", "pipefail", "-c", prelude + script, scripts), LIMIT);
    }
}
