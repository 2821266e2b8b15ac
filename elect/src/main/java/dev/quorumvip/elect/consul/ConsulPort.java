package dev.quorumvip.elect.consul;

import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Sends a single request to a Consul agent. Safe for use by several threads. */
public interface ConsulPort {
    /**
     * Sends a request and waits for the answer, which may have any HTTP status.
     *
     * @param path with its query
     * @param body may be empty
     * @throws ConsulException if there is no answer
     */
    Reply send(URI endpoint, String method, String path, byte[] body, Duration timeout)
            throws ConsulException, InterruptedException;

    /** The agents, in the order in which to try them. */
    List<URI> endpoints();

    /** An answer. {@code index} is the header {@code X-Consul-Index}, or 0. */
    record Reply(int status, long index, String body) {}
}
