package dev.quorumvip.e2e.agent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The REST door of the agent on one node, used from within that node. */
public final class AgentRest {
    /** Longer than the 3 s after which an agent without a quorum must have answered 503. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int MOST_READS = 5;

    private static final InetSocketAddress SERVER =
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), StartOptions.HTTP_PORT);

    private final Node node;
    private final Optional<SSLContext> tls;
    private final Optional<KeptConnections> kept;

    public AgentRest(Node node) {
        this(node, Optional.empty());
    }

    /** @param tls who to be towards an agent that speaks HTTPS */
    public AgentRest(Node node, Optional<SSLContext> tls) {
        this(node, tls, Optional.empty());
    }

    /** @param kept for reading; without them, each request has a connection of its own */
    AgentRest(Node node, Optional<SSLContext> tls, Optional<KeptConnections> kept) {
        this.node = node;
        this.tls = tls;
        this.kept = kept;
    }

    /** @throws UncheckedIOException when the agent does not answer */
    public HttpReply request(String method, String path, String body) {
        try {
            return kept.isPresent() && method.equals("GET")
                    ? kept.get().get(node, path, () -> HttpExchange.open(node.namespace(), SERVER, tls, LIMIT))
                    : HttpExchange.send(node.namespace(), SERVER, tls, method, path, body, LIMIT);
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path + " on " + node, e);
        }
    }

    /** A read that a cold or starved agent gave up on says nothing about the cluster, and is sent again. */
    public HttpReply get(String path) {
        HttpReply reply = request("GET", path, "");
        for (int sent = 1; sent < MOST_READS && timedOut(reply); sent++) {
            reply = request("GET", path, "");
        }
        return reply;
    }

    private static boolean timedOut(HttpReply reply) {
        return reply.status() == 503
                && reply.header("content-type").orElse("").startsWith("application/problem+json")
                && reply.json().path("reason").asText().equals("TIMEOUT");
    }

    /** Empty when the agent does not answer at all. */
    public Optional<HttpReply> tryGet(String path) {
        try {
            return Optional.of(get(path));
        } catch (UncheckedIOException noAnswer) {
            return Optional.empty();
        }
    }

    /** {@code PUT /vip}; an empty address unsets it. */
    public HttpReply putVip(String cidr) {
        return request("PUT", "/vip", "{\"vip\":\"" + cidr + "\"}");
    }

    /** {@code GET /vip}: the address with its prefix, or an empty string. */
    public String vip() {
        return get("/vip").json().path("vip").asText();
    }

    /** {@code GET /v1/status}. */
    public JsonNode status() {
        return get("/v1/status").json();
    }

    /** The entries of {@code GET /v1/members}. */
    public Stream<JsonNode> members() {
        return get("/v1/members").json().path("members").valueStream();
    }

    /** Whether the cluster's feature level is the newest one that this agent knows. */
    public boolean hasNewestFeatureLevel() {
        JsonNode level = status().path("featureLevel");
        return level.path("level").asInt() == level.path("newest").asInt(-1);
    }

    /** The node id that this agent gives itself. */
    public long id() {
        return status().path("node").path("id").asLong();
    }

    /** The ids of the members that vote, by {@code GET /status}; none when the agent does not answer at all. */
    public Set<Long> voters() {
        return tryGet("/status").stream()
                .flatMap(reply -> reply.json().path("cluster_members").valueStream())
                .filter(member -> member.path("role").asText().equals("voter"))
                .map(member -> member.path("id").asLong())
                .collect(Collectors.toSet());
    }

    public boolean ready() {
        return tryGet("/readyz").filter(reply -> reply.status() == 200).isPresent();
    }

    /**
     * Waits until an agent that starts is ready. While it does not listen yet, one thread tries to connect. A thread for
     * each try would take a sixth as much processor time as the agent's start.
     *
     * @return false if it was not ready within the limit
     */
    public boolean awaitReady(Duration pause, Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        try {
            return node.namespace().call(() -> {
                for (boolean listens = false; System.nanoTime() - end < 0; Thread.sleep(pause)) {
                    listens = listens || listens();
                    if (listens && ready()) {
                        return true;
                    }
                }
                return false;
            });
        } catch (InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("cannot wait for the agent on " + node, e);
        }
    }

    private static boolean listens() {
        try (Socket socket = new Socket()) {
            socket.connect(SERVER, (int) LIMIT.toMillis());
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** The sum of a Prometheus metric over all label sets that contain {@code labels}; 0 when there is none. */
    public double metric(String name, String labels) {
        return get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> line.contains(labels))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
