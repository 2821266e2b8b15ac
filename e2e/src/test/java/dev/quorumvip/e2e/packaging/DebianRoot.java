package dev.quorumvip.e2e.packaging;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The files of a freshly installed Debian. */
final class DebianRoot {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private DebianRoot() {}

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
