package dev.quorumvip.agent.model.check;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Passes if the complete and expected answer to an HTTP request comes in time. It does not follow redirects: their
 * status counts.
 *
 * @param host an IP address, or a host name, of which the first address is used
 * @param port 1 to 65535
 * @param path the path with its query
 * @param headers additional headers, without {@code Host} and those of the connection
 * @param hostHeader the {@code Host} header; if empty, it consists of host and port
 * @param statuses the expected statuses
 * @param body text that the first 64 KiB of the answer's body must contain
 * @param tls for https; {@link TlsSettings#SYSTEM} for http
 */
public record HttpCheck(
        String name,
        HttpScheme scheme,
        String host,
        int port,
        String path,
        HttpMethod method,
        SortedMap<String, String> headers,
        Optional<String> hostHeader,
        List<StatusRange> statuses,
        Optional<String> body,
        TlsSettings tls,
        CheckTiming timing)
        implements HealthCheck {

    /** The node itself. */
    public static final String DEFAULT_HOST = "127.0.0.1";

    public HttpCheck {
        headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
        statuses = List.copyOf(statuses);
    }

    public boolean expects(int status) {
        return statuses.stream().anyMatch(range -> range.contains(status));
    }

    /** The method of an HTTP check. The request has no body. */
    public enum HttpMethod {
        GET,
        HEAD,
        POST,
        OPTIONS
    }

    /** Whether an HTTP check uses TLS. */
    public enum HttpScheme {
        HTTP,
        HTTPS;

        /** The default port, which is left out of a {@code Host} header (RFC 9110 §4.2). */
        public int port() {
            return this == HTTP ? 80 : 443;
        }
    }
}
