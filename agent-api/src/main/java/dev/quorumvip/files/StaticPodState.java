package dev.quorumvip.files;

import java.nio.file.Path;

/** The files that the container {@code membership} of a control plane's static Pod keeps in the agent's data directory. */
public record StaticPodState(Path dataDir) {
    public static final String DIRECTORY = "static-pod";

    /** The token with which health checks ask the API server whether it is ready. */
    public Path token() {
        return dataDir.resolve(DIRECTORY).resolve("api-server-token");
    }

    /** Why the container cannot work, or empty. The container touches the file after each attempt. */
    public Path problem() {
        return dataDir.resolve(DIRECTORY).resolve("problem");
    }

    /** The agents' current secret and certificates. */
    public Path credentials() {
        return dataDir.resolve(DIRECTORY).resolve("credentials");
    }
}
