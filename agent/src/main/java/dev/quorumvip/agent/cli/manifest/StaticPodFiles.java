package dev.quorumvip.agent.cli.manifest;

import dev.quorumvip.tls.TlsFiles;
import java.nio.file.Path;

/** The files that the init container of a control plane's static Pod writes to the host at each start. */
public final class StaticPodFiles {
    static final String DIRECTORY = "/run/quorumvip-control-plane";

    /** The agent's address for commands on that machine. */
    public static final String HTTP = "127.0.0.1:9900";

    /** The machine's certificate, which allows changes. Only root and the agent can read it. */
    public static final TlsFiles TLS = new TlsFiles(
            Path.of(DIRECTORY, "tls/tls.crt"), Path.of(DIRECTORY, "tls/tls.key"), Path.of(DIRECTORY, "tls/ca.crt"));

    /** The agent's configuration. */
    public static final Path CONFIG = Path.of(DIRECTORY, "quorumvip.yaml");

    private StaticPodFiles() {}
}
