package dev.quorumvip.cli.manifest;

import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Path;

/** The files that the init container of a control plane's static Pod writes to the host at each start. */
public final class StaticPodFiles {
    public static final String DIRECTORY = "/run/quorumvip-control-plane";

    /** The agent's address for commands on that machine. */
    public static final String HTTP = "127.0.0.1:9900";

    /** The machine's certificate, which allows changes. Only root and the agent can read it. */
    public static final TlsFiles TLS = tlsIn(Path.of(DIRECTORY));

    /** The agent's configuration. */
    public static final Path CONFIG = Path.of(DIRECTORY, "quorumvip.yaml");

    private StaticPodFiles() {}

    /** {@link #TLS} in another directory. */
    public static TlsFiles tlsIn(Path directory) {
        return new TlsFiles(
                directory.resolve("tls/tls.crt"), directory.resolve("tls/tls.key"), directory.resolve("tls/ca.crt"));
    }
}
