package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Json;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Fleet;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills the state to its limit under the shipped heap, and then restarts an agent, fails over and reads every route. */
@Tag("thorough")
class StateLimitIT {
    static final int VOTERS = 3;

    private static final int READERS = 8;
    static final Duration PATIENCE = Duration.ofMinutes(3);

    enum Dimension {
        VIPS(256, i -> Map.of("address", address(i))),
        ADDRESSES(16, i -> Map.of("addresses", many(64, n -> address(64 * i + n)))),
        PORTS(16, i -> Map.of("address", address(i), "ports", many(256, n -> (2 * n + 1) + "/TCP"))),
        EGRESS(
                2,
                i -> Map.of(
                        "address",
                        address(i),
                        "egress",
                        Map.of(
                                "from",
                                many(
                                        1_000,
                                        n -> "10." + (100 + i / 2) + "." + (i % 2 * 16 + n / 100) + "."
                                                + 2 * (n % 100))))),
        CHECKS(
                16,
                i -> Map.of(
                        "address",
                        address(i),
                        "healthChecks",
                        many(16, n -> check(i + "-" + n, "0s", "tcp", Map.of("port", 1))))),
        CA_BUNDLES(1, i -> withBundle(i, "0s")),
        UNUSED_CA_BUNDLES(1, i -> withBundle(i, "1h"));

        private final int batch;

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final IntFunction<Map<String, Object>> definition;

        Dimension(int batch, IntFunction<Map<String, Object>> definition) {
            this.batch = batch;
            this.definition = definition;
        }
    }

    private static final String BUNDLE = bundle();

    @Test
    void survivesAStateThatIsFullOfText() throws Exception {
        survives(Dimension.UNUSED_CA_BUNDLES, VOTERS);
    }

    static void survives(Dimension dimension, int nodes) throws Exception {
        try (TestNetwork network = TestNetwork.create(nodes);
                Cluster cluster = Cluster.withLongLease(network, "StateLimitIT-" + dimension)) {

            cluster.found(cluster.nodes());
            assertThat(cluster.awaitFounded(PATIENCE)).isTrue();
            Node first = leader(cluster);
            label(cluster, first);
            int vips = fill(cluster, first, dimension);
            new Advice(cluster).awaitFinding(first, FindingCode.STATE_NEARLY_FULL);
            awaitHeld(cluster, vips);

            Node leader = leader(cluster);
            cluster.kill(leader);
            awaitHeld(cluster, vips);
            cluster.start(leader);
            assertThat(cluster.awaitReady(cluster.nodes(), PATIENCE))
                    .as(cluster.condition())
                    .isTrue();
            for (Node node : cluster.nodes()) {
                readEveryRoute(cluster, node);
            }

            cluster.awaitAccepted(() -> cluster.rest(first).request("DELETE", "/v1/vips/v1", ""));
            assertThat(cluster.running()).hasSize(nodes);
        }
    }

    private static Node leader(Cluster cluster) {
        return cluster.awaitPresent("there is a leader", () -> cluster.leader().filter(cluster::runs));
    }

    private static void label(Cluster cluster, Node door) {
        Map<String, String> labels = IntStream.range(0, 128)
                .boxed()
                .collect(Collectors.toMap(n -> "a".repeat(60) + ".example.com/" + n, n -> "v".repeat(63)));
        for (Node node : cluster.nodes()) {
            cluster.awaitAccepted(() -> cluster.rest(door)
                    .request("PUT", "/v1/members/" + node.name() + "/labels", json(Map.of("labels", labels))));
        }
    }

    /** Returns how many VIPs were accepted before a single one was refused. */
    static int fill(Cluster cluster, Node door, Dimension dimension) {
        int defined = 0;
        for (int batch = dimension.batch; batch > 0; ) {
            String body = json(Map.of(
                    "set",
                    IntStream.range(defined, defined + batch)
                            .boxed()
                            .collect(Collectors.toMap(i -> "v" + i, dimension.definition::apply))));
            HttpReply reply = answer(cluster, () -> cluster.rest(door).request("POST", "/v1/apply", body));
            if (reply.status() == 202) {
                defined += batch;
            } else {
                assertThat(reply.json().path("reason").asText())
                        .as(reply.body())
                        .isEqualTo("STATE_FULL");
                batch /= 2;
            }
        }
        return defined;
    }

    static void awaitHeld(Cluster cluster, int vips) {
        Set<String> running = cluster.running().stream().map(Node::name).collect(Collectors.toSet());
        AgentRest rest = cluster.rest(leader(cluster));
        assertThat(Cluster.await(
                        PATIENCE,
                        () -> rest.tryGet("/v1/vips").stream()
                                        .flatMap(reply ->
                                                reply.json().path("vips").valueStream())
                                        .filter(vip ->
                                                vip.path("state").asText().equals("HELD")
                                                        && running.contains(vip.at("/holder/name")
                                                                .asText()))
                                        .count()
                                == vips))
                .as("all %d VIPs are held", vips)
                .isTrue();
    }

    static void readEveryRoute(Cluster cluster, Node node) throws Exception {
        AgentRest rest = cluster.rest(node);
        List<String> paths = rest.get("/openapi.json")
                .json()
                .path("paths")
                .propertyStream()
                .filter(path -> path.getValue().has("get"))
                .map(path -> path.getKey()
                        .replace("{name}", "v0")
                        .replace("{file}", "page.js")
                        .replace("{id}", node.name())
                        .replace("/events", "/events?follow=false"))
                .toList();
        assertThat(paths).contains("/v1/status", "/metrics");
        try (ExecutorService readers = Executors.newFixedThreadPool(READERS)) {
            for (String path : paths) {
                Callable<Integer> read = () -> rest.get(path).status();
                for (Future<Integer> status : readers.invokeAll(Collections.nCopies(READERS, read))) {
                    assertThat(status.get()).as(path).isIn(200, 503);
                }
            }
        }
        for (String path : List.of("/v1/status", "/v1/vips", "/v1/health", "/metrics")) {
            assertThat(answer(cluster, () -> rest.get(path)).status()).as(path).isEqualTo(200);
        }
    }

    /** The first reply that is not 503, by which an agent asks to try again. */
    private static HttpReply answer(Cluster cluster, Supplier<HttpReply> request) {
        return cluster.awaitPresent(
                "the agent answers", () -> Optional.of(request.get()).filter(reply -> reply.status() != 503));
    }

    private static String address(int index) {
        return Fleet.address(index) + "/32";
    }

    /** Each bundle is different, so that they share no memory. */
    private static Map<String, Object> withBundle(int index, String startDelay) {
        Map<String, Object> https = Map.of(
                "port", StartOptions.HTTP_PORT, "scheme", "https", "tls", Map.of("ca", "# " + index + "\n" + BUNDLE));
        return Map.of("address", address(index), "healthChecks", List.of(check("" + index, startDelay, "http", https)));
    }

    /** With its weight, a failure of the check leaves the VIP held. */
    private static Map<String, Object> check(
            String name, String startDelay, String kind, Map<String, Object> settings) {
        return Map.of("name", "c" + name, "interval", "1m", "startDelay", startDelay, "weight", -1, kind, settings);
    }

    private static List<Object> many(int count, IntFunction<Object> each) {
        return IntStream.range(0, count).mapToObj(each).toList();
    }

    static String json(Object value) {
        return new String(Json.bytes(value), StandardCharsets.UTF_8);
    }

    /** As many of Java's public authorities as fit into a request. */
    private static String bundle() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            StringBuilder pem = new StringBuilder();
            for (X509Certificate authority : ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()) {
                if (pem.length() < 56_000) {
                    pem.append("-----BEGIN CERTIFICATE-----\n")
                            .append(Base64.getEncoder().encodeToString(authority.getEncoded()))
                            .append("\n-----END CERTIFICATE-----\n");
                }
            }
            return pem.toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
