package dev.quorumvip.e2e.agent;

import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One open connection to each node's agent. A TLS handshake costs an agent more than fifty answers do. */
final class KeptConnections implements AutoCloseable {
    private final Map<Node, HttpExchange> idle = new ConcurrentHashMap<>();

    interface Opener {
        HttpExchange open() throws IOException;
    }

    /** Asks on the connection that is there, and on a new one if the agent has closed that. */
    HttpReply get(Node node, String path, Opener opener) throws IOException {
        HttpExchange kept = idle.remove(node);
        if (kept != null) {
            try {
                return get(node, path, kept);
            } catch (SocketTimeoutException silent) {
                throw silent;
            } catch (IOException closed) {
                // The agent was restarted, or the connection was idle for long.
            }
        }
        return get(node, path, opener.open());
    }

    private HttpReply get(Node node, String path, HttpExchange exchange) throws IOException {
        HttpReply reply;
        try {
            reply = exchange.get(path);
        } catch (IOException e) {
            exchange.close();
            throw e;
        }
        if (idle.putIfAbsent(node, exchange) != null) {
            exchange.close();
        }
        return reply;
    }

    @Override
    public void close() {
        idle.values().forEach(HttpExchange::close);
        idle.clear();
    }
}
