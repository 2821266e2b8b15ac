package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The .deb and the .rpm of the jars that are there, built once for all tests. */
final class Packages {
    /** {@code bin/package} may have to fetch Debian's JDK first. */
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

    /** The N of the glibc 2.N that the .deb depends on. */
    static int glibcMinor() throws IOException {
        String depends = Command.run("sh", "-c", "dpkg-deb --field \"$0\"/*.deb Depends", built().toString());
        Matcher glibc = Pattern.compile("libc6 \\(>= 2\\.([0-9]+)").matcher(depends);
        assertThat(glibc.find()).as(depends).isTrue();
        return Integer.parseInt(glibc.group(1));
    }
}
