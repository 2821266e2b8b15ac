package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The .deb and the .rpm of the jars that are there, built once for all tests. */
final class Packages {
    /** On a new machine, {@code bin/package} has to compile nfpm first. */
    static final int LIMIT_MINUTES = 20;

    private static final Path DIST = Path.of("target", "e2e", "dist").toAbsolutePath();

    private static boolean built;

    private Packages() {}

    /** The directory that has them. */
    static synchronized Path built() throws IOException {
        if (!built) {
            Cluster.deleteTree(DIST);
            String script = Launcher.path().resolveSibling("package").toString();
            Command.Outcome outcome = Command.attempt(
                    List.of(
                            script,
                            "--no-build",
                            "--no-cache",
                            "--format",
                            "deb",
                            "--format",
                            "rpm",
                            "--output",
                            DIST.toString()),
                    Duration.ofMinutes(LIMIT_MINUTES));
            assertThat(outcome.exitCode()).as(outcome.output()).isZero();
            built = true;
        }
        return DIST;
    }
}
