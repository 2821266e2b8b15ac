package dev.quorumvip.e2e.agent;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** Delays each fsync of a cluster's agents, with a preloaded library. It works for any release, and needs a C compiler. */
public final class SlowDisks {
    private static final String LIBRARY = """
            #define _GNU_SOURCE
            #include <dlfcn.h>
            #include <stdio.h>
            #include <stdlib.h>
            #include <unistd.h>

            static int delayed(const char *call, int fd) {
                FILE *file = fopen(getenv("SYNC_DELAY_FILE"), "r");
                if (file) {
                    unsigned millis;
                    if (fscanf(file, "%u", &millis) == 1) usleep(millis * 1000);
                    fclose(file);
                }
                return ((int (*)(int)) dlsym(RTLD_NEXT, call))(fd);
            }

            int fsync(int fd) { return delayed("fsync", fd); }
            int fdatasync(int fd) { return delayed("fdatasync", fd); }
            """;

    private final Path delay;

    private SlowDisks(Path delay) {
        this.delay = delay;
    }

    /**
     * Prepares the agents that start from now on. Their disks are fast until {@link #delayBy} is called.
     *
     * @param directory an existing directory for the library
     */
    public static SlowDisks install(Cluster cluster, Path directory) throws IOException {
        Path place = directory.toAbsolutePath();
        Path source = Files.writeString(place.resolve("slow-sync.c"), LIBRARY);
        Path library = place.resolve("slow-sync.so");
        Path delay = place.resolve("sync-delay");
        Programs.run(List.of("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl"));
        for (Node node : cluster.nodes()) {
            Path launcher = Files.writeString(
                    place.resolve("slow-" + node.name()),
                    "#!/bin/sh\nLD_PRELOAD=%s SYNC_DELAY_FILE=%s exec %s \"$@\"\n"
                            .formatted(quoted(library), quoted(delay), quoted(cluster.launcher(node))));
            Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
            cluster.install(node, launcher);
        }
        return new SlowDisks(delay);
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }

    /** Each sync that begins from now on takes so much longer. */
    public void delayBy(Duration sync) {
        try {
            Path next = Files.writeString(delay.resolveSibling("sync-delay.tmp"), sync.toMillis() + "\n");
            Files.move(next, delay, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
