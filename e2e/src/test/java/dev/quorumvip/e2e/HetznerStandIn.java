package dev.quorumvip.e2e;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of Hetzner Cloud's API that the example provider uses, for one floating IP. A server's ID is its node's number.
 * An assignment takes effect, as a route on the router, only when its action is polled, or when the test completes it.
 */
final class HetznerStandIn implements AutoCloseable {
    static final String TOKEN = "test-token";
    static final int PORT = 8080;
    static final int LOCKED = 423;
    static final int THROTTLED = 429;

    private final NetworkNamespace router;
    private final List<Node> nodes;
    private final String ip;
    private final HttpServer server;
    private final List<Assignment> actions = new ArrayList<>();
    private final Queue<Integer> refusals = new ArrayDeque<>();

    /** Assignments to these nodes are refused as locked. */
    final Set<Node> locked = ConcurrentHashMap.newKeySet();

    private boolean delayNext;
    private @Nullable Assignment delayed;
    private @Nullable Node assigned;

    private static final class Assignment {
        final Node node;
        boolean done;

        Assignment(Node node) {
            this.node = node;
        }
    }

    HetznerStandIn(NetworkNamespace router, List<Node> nodes, String ip) throws Exception {
        this.router = router;
        this.nodes = nodes;
        this.ip = ip;
        this.server = router.call(() -> HttpServer.create(new InetSocketAddress(PORT), 0, "/v1/", this::handle));
        server.start();
    }

    /** The next assignments are refused with these statuses. */
    synchronized void refuse(Integer... statuses) {
        refusals.addAll(List.of(statuses));
    }

    /** The next accepted assignment stays running until {@link #completeDelayed}. Later ones overtake it. */
    synchronized void delayNext() {
        delayNext = true;
    }

    synchronized Optional<Node> delayed() {
        return Optional.ofNullable(delayed).map(action -> action.node);
    }

    synchronized void completeDelayed() {
        complete(Optional.ofNullable(delayed).orElseThrow());
        delayed = null;
    }

    private void complete(Assignment action) {
        router.ip("route", "replace", ip, "via", action.node.address());
        assigned = action.node;
        action.done = true;
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            fail(exchange, 401, "unauthorized");
        } else if (request.equals("GET /v1/floating_ips?per_page=50&page=1")) {
            page(exchange, "{\"id\":4,\"ip\":\"2001:db8:0:2::/64\",\"server\":1}", "2");
        } else if (request.equals("GET /v1/floating_ips?per_page=50&page=2")) {
            String holder = assigned == null ? "null" : Integer.toString(assigned.number());
            page(exchange, "{\"id\":5,\"ip\":\"%s\",\"server\":%s}".formatted(ip, holder), "null");
        } else if (request.equals("POST /v1/floating_ips/5/actions/assign")) {
            assign(exchange);
        } else if (request.startsWith("GET /v1/actions/")) {
            int id = Integer.parseInt(request.substring(request.lastIndexOf('/') + 1));
            Assignment action = actions.get(id);
            if (!action.done && !action.equals(delayed)) {
                complete(action);
            }
            action(exchange, 200, id);
        } else {
            fail(exchange, 404, "not_found");
        }
    }

    private void assign(HttpExchange exchange) throws IOException {
        int id = new ObjectMapper()
                .readTree(exchange.getRequestBody())
                .path("server")
                .asInt();
        Node node = nodes.get(id - 1);
        if (locked.contains(node) || !refusals.isEmpty()) {
            int status = locked.contains(node) ? LOCKED : refusals.remove();
            fail(exchange, status, status == LOCKED ? "locked" : "rate_limit_exceeded");
            return;
        }
        actions.add(new Assignment(node));
        if (delayNext) {
            delayNext = false;
            delayed = actions.getLast();
        }
        action(exchange, 201, actions.size() - 1);
    }

    private void action(HttpExchange exchange, int status, int id) throws IOException {
        String state = actions.get(id).done ? "success" : "running";
        send(exchange, status, "{\"action\":{\"id\":%d,\"status\":\"%s\",\"error\":null}}".formatted(id, state));
    }

    private static void page(HttpExchange exchange, String floatingIp, String next) throws IOException {
        send(
                exchange,
                200,
                "{\"floating_ips\":[%s],\"meta\":{\"pagination\":{\"next_page\":%s}}}".formatted(floatingIp, next));
    }

    private static void fail(HttpExchange exchange, int status, String code) throws IOException {
        send(exchange, status, "{\"error\":{\"code\":\"%s\",\"message\":\"refused\"}}".formatted(code));
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            byte[] body = json.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
