package dev.quorumvip.crd;

import dev.quorumvip.kubetesting.ApiServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The definitions in the chart, on an API server. */
final class Definition {
    static final Path FILE = Path.of("../charts/quorum-vip/crds/virtualips.quorumvip.io-v1.yml");

    private static final Path POOL_FILE = Path.of("../charts/quorum-vip/crds/virtualippools.quorumvip.io-v1.yml");

    private Definition() {}

    /** Installs it, waits until it is served, and answers what {@code kubectl} says meanwhile. */
    static String install(ApiServer server) {
        return install(server, yaml());
    }

    static String install(ApiServer server, String yaml) {
        return install(server, yaml, "virtualips");
    }

    /** The same for pools. */
    static String installPools(ApiServer server) {
        return install(server, read(POOL_FILE), "virtualippools");
    }

    private static String install(ApiServer server, String yaml, String plural) {
        String said = server.kubectl()
                .attempt(yaml, "apply", "--server-side", "--force-conflicts", "-f", "-")
                .output();
        server.kubectl().awaitServed(plural + ".quorumvip.io");
        return said;
    }

    static String yaml() {
        return read(FILE);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
