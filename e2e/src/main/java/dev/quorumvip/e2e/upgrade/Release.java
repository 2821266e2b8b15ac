package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.agent.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A built checkout.
 *
 * @param name the version, if it is a release
 * @param home its root directory
 */
record Release(String name, Path home) {
    Release {
        home = home.toAbsolutePath().normalize();
        if (!Files.isExecutable(home.resolve("bin/quorumvip"))) {
            throw new IllegalArgumentException(home + " is no checkout of quorum-vip");
        }
    }

    static Release current() {
        return new Release("this one", Launcher.path().resolveSibling(".."));
    }

    Path launcher() {
        return home.resolve("bin/quorumvip");
    }

    @Override
    public String toString() {
        return name;
    }
}
