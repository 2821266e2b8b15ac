package dev.quorumvip.e2e.packaging;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The files of a freshly installed Debian. */
final class DebianRoot {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int BOOKWORM_GLIBC_MINOR = 36;

    private DebianRoot() {}

    /** A package that is built with Debian 13's own JDK needs that release's C library, and says so. */
    static String oldestSuite() {
        if (Shipped.glibcMinor() <= BOOKWORM_GLIBC_MINOR) {
            return "bookworm";
        }
        System.out.println("this JDK needs a newer C library than Debian 12 has: that release is SKIPPED");
        return "trixie";
    }

    /** Their directory, or this machine's own root if mmdebstrap cannot make them. */
    static Path of(String suite) {
        Path script = Launcher.path().resolveSibling("lib").resolve("debian-root");
        Programs.Outcome made = Programs.attempt(List.of(script.toString(), suite), LIMIT);
        if (!made.succeeded()) {
            System.out.println(
                    "Debian " + suite + " is SKIPPED, this machine's files take its place: " + made.output());
            return Path.of("/");
        }
        return Path.of(made.output().lines().toList().getLast());
    }
}
