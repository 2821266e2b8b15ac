package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.check.HttpCheck;
import dev.quorumvip.files.StaticPodState;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The token of a service account without roles, for a Kubernetes API server that refuses anonymous requests. See
 * docs/adr/0024-control-plane.md.
 *
 * @param files the first one that has a token counts
 */
public record ApiServerToken(List<Path> files) {
    static final ApiServerToken NONE = new ApiServerToken(List.of());

    /** Where the chart mounts the token. */
    private static final Path PROJECTED = Path.of("/var/run/secrets/quorumvip.io/api-server/token");

    private static final Pattern HEALTH_PATH = Pattern.compile("/(readyz|livez|healthz)([/?].*)?");

    /** RFC 6750 §2.1. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    /** The token of the chart's Pod, or else that of a static Pod. */
    public static ApiServerToken of(Path dataDir) {
        return new ApiServerToken(List.of(PROJECTED, new StaticPodState(dataDir).token()));
    }

    /** Whether the check asks a health endpoint of this machine over TLS, and has no credential of its own. */
    static boolean suits(HttpCheck check, InetAddress server, InetAddress node) {
        return check.scheme() == HttpCheck.HttpScheme.HTTPS
                && (server.isLoopbackAddress() || server.equals(node))
                && HEALTH_PATH.matcher(check.path()).matches()
                && check.headers().keySet().stream().noneMatch("Authorization"::equalsIgnoreCase);
    }

    /** Reads the token each time, because it is renewed. */
    Optional<String> read() {
        return files.stream().flatMap(file -> read(file).stream()).findFirst();
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file).strip()).filter(TOKEN.asMatchPredicate());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
