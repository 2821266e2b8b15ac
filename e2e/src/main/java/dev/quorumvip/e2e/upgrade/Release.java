package dev.quorumvip.e2e.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A built checkout.
 *
 * @param name the version, if it is a release
 * @param home its root directory
 */
record Release(String name, Path home) {
    /** What 0.1.0 logs when it exits while it replaces its Raft peer (docs/machines/UPGRADE.md). */
    private static final List<String> EXITS_OF_0_1_0 = List.of("cannot be begun", "Address already in use");

    Release {
        home = home.toAbsolutePath().normalize();
        if (!Files.isExecutable(home.resolve("bin/quorumvip"))) {
            throw new IllegalArgumentException(home + " is no checkout of quorum-vip");
        }
    }

    /** Whether this is 0.1.0, whose known bugs a run has to bear. */
    boolean isFirst() {
        return name.equals("0.1.0");
    }

    /** The message of a known bug that makes this release exit, if the agent's log has one. */
    Optional<String> knownExit(String log) {
        return isFirst() ? EXITS_OF_0_1_0.stream().filter(log::contains).findFirst() : Optional.empty();
    }

    Path launcher() {
        return home.resolve("bin/quorumvip");
    }

    /** The Java client, apart from the program. */
    Path clientJar() {
        try (Stream<Path> jars = Files.list(home.resolve("agent/target/lib"))) {
            return jars.filter(jar -> jar.getFileName().toString().startsWith("agent-api-"))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException(home + " is not built"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The program with all its libraries, as Java takes it. */
    String classPath() {
        return home + "/agent/target/*:" + home + "/agent/target/lib/*";
    }

    @Override
    public String toString() {
        return name;
    }
}
