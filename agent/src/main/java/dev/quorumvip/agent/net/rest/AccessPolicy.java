package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpExchange;
import java.util.Set;

/** Decides what a client may do. */
@FunctionalInterface
interface AccessPolicy {
    /** What a request needs. Each level includes those before it. */
    enum Level {
        PROBES,
        /** Reading, without the possible credentials of health checks. */
        READ_PUBLIC,
        READ,
        ALL
    }

    /**
     * What a client may do.
     *
     * @param client who it is, for the log
     * @param denial the answer to requests that need a higher level: why it has this one, and what would give it more
     */
    record Access(Level level, String client, String denial) {
        /**
         * Whether the connection stays open for the next request. That of an unknown client does not: when the JDK's
         * server closes an idle TLS connection, it sends a last message, and as long as a client that does not read leaves
         * no room for that, it tries again in a busy loop ({@code SSLStreams.wrapAndSendX}).
         */
        boolean keepsConnection() {
            return level != Level.PROBES;
        }
    }

    Access accessOf(HttpExchange exchange);

    /** Probes and metrics need no certificate, because monitoring systems and load balancers have none of ours. */
    static Level needed(String method, String path) {
        if (!isRead(method)) {
            return Level.ALL;
        }
        boolean probe = Set.of("/livez", "/readyz", "/metrics").contains(path) || path.startsWith(ProbeRoutes.HOLDER);
        return probe ? Level.PROBES : Level.READ_PUBLIC;
    }

    static boolean isRead(String method) {
        return method.equals("GET") || method.equals("HEAD");
    }
}
