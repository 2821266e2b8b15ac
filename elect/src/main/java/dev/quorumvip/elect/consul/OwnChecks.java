package dev.quorumvip.elect.consul;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checks that this program registers with a Consul agent, under a service of its own.
 *
 * @param id of the service. It differs for each run of the program
 * @param liveness the liveness check fails if this program does not report for so long. With zero there is no such check
 * @param url what the agent checks itself every {@code interval}
 */
public record OwnChecks(String id, Duration liveness, Optional<URI> url, Duration interval) {
    /** The name of the service. The token needs the right to write it. */
    public static final String SERVICE = "quorumvip-elect";

    public String livenessId() {
        return id + "-alive";
    }

    public String urlId() {
        return id + "-url";
    }

    /** The ids of the checks to register. */
    public List<String> ids() {
        return Stream.concat(
                        liveness.isZero() ? Stream.empty() : Stream.of(livenessId()),
                        url.map(checked -> urlId()).stream())
                .toList();
    }
}
