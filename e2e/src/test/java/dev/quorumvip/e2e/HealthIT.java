package dev.quorumvip.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A VIP with an HTTP check: it is where the application is well. */
@Tag("smoke")
class HealthIT extends SharedClusterFixture {
    private static final int PORT = 8008;
    /** Three timeouts in a row take longer than the pauses of a busy machine. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofMillis(950);
    private static final Duration LOCK_DELAY = Duration.ofSeconds(1);

    private final Map<Node, HttpApplication> applications = new LinkedHashMap<>();

    @Override
    void serve() throws Exception {
        for (Node node : nodes()) {
            applications.put(node, HttpApplication.start(node.namespace(), PORT));
        }
        defineWith("");
        awaitServed(Instant.now());
    }

    @Override
    void unform() throws IOException {
        for (HttpApplication application : applications.values()) {
            application.close();
        }
        applications.clear();
    }

    /** Restores the default definition, and waits until the previous test can no longer move the VIP. */
    @BeforeEach
    void plain() {
        defineWith("");
        nodes().forEach(this::awaitPassing);
        awaitAtRest("default");
    }

    private void awaitPassing(Node node) {
        awaitTrue(
                "the check passes on " + node,
                () -> rest(node)
                        .get("/v1/health")
                        .json()
                        .path("vips")
                        .valueStream()
                        .anyMatch(vip -> vip.path("vip").asText().equals("default")
                                && vip.path("health").asText().equals("PASSING")
                                && vip.at("/checks/0/name").asText().equals("primary")));
    }

    private void defineWith(String more) {
        awaitDefined("{\"address\":\"" + CIDR + "\",\"healthChecks\":[" + check("/primary") + "],\"lockDelay\":\""
                + LOCK_DELAY.toSeconds() + "s\"" + more + "}");
    }

    /** Equal checks of several VIPs are one. */
    private static String check(String path) {
        return "{\"name\":\"primary\",\"http\":{\"port\":" + PORT + ",\"path\":\"" + path + "\"},\"interval\":\""
                + INTERVAL.toMillis() + "ms\",\"timeout\":\"" + TIMEOUT.toMillis() + "ms\"}";
    }

    /** Deleted and set again, so that nobody remembers which node has failed it. */
    private void defineAnew(String more) {
        assertThat(awaitReply(node(1), "DELETE", "/v1/vips/default", "").status())
                .isIn(202, 404);
        awaitTrue("it is gone", () -> rest(node(1)).get("/v1/vips/default").status() == 404);
        defineWith(more);
    }

    /** Everybody can have it: what a test has healed late must move nothing in the next one. */
    @Override
    boolean whole() {
        return super.whole() && shown().path("unable").isEmpty();
    }

    /** What the holder's application does, and what undoes it. */
    record Trouble(String name, Act begin) {
        @Override
        public String toString() {
            return name;
        }
    }

    interface Act {
        void on(HttpApplication application) throws Exception;
    }

    static Stream<Trouble> troubles() {
        return Stream.of(
                new Trouble("answers 404", application -> application.answers(Manner.status(404))),
                new Trouble("redirects", application -> application.answers(Manner.redirect("http://127.0.0.1:1/"))),
                new Trouble("is silent", application -> application.answers(Manner.silent())),
                new Trouble("is slow", application -> application.answers(Manner.slow(TIMEOUT.multipliedBy(2)))),
                new Trouble("refuses", HttpApplication::refuse));
    }

    @Test
    void leavesANodeWhoseApplicationIsNotWellOnceAndStays() throws Exception {
        leavesOnceAndStays(new Trouble("answers 500", application -> application.answers(Manner.status(500))));
    }

    @ParameterizedTest
    @MethodSource("troubles")
    @Tag("thorough")
    void leavesANodeWhateverIsWrongWithItsApplication(Trouble trouble) throws Exception {
        leavesOnceAndStays(trouble);
    }

    private void leavesOnceAndStays(Trouble trouble) throws Exception {
        Node holder = holder();
        long before = transitions(holder);
        trouble.begin().on(application(holder));
        Node successor = awaitMovedFrom(holder);
        assertThat(transitions(successor)).isEqualTo(before + 1);
        assertThat(shown().at("/lastTransition/reason").asText()).isEqualTo("UNHEALTHY");

        heal(holder);
        awaitTrue("all nodes could hold it", () -> shown().path("unable").isEmpty());
        Thread.sleep(LOCK_DELAY);
        assertThat(holder()).as("it does not go back by itself").isEqualTo(successor);
        assertThat(transitions(successor)).isEqualTo(before + 1);
    }

    @Test
    @Tag("thorough")
    void lessThanTheThresholdMovesNothing() throws Exception {
        Node holder = holder();
        long before = transitions(holder);
        HttpApplication application = application(holder);
        for (int i = 0; i < 3; i++) {
            long asked = application.requests();
            AtomicBoolean failed = new AtomicBoolean();
            application.answers(path -> failed.getAndSet(true) ? Manner.well() : Manner.status(500));
            awaitTrue("another request", () -> application.requests() > asked);
            Thread.sleep(INTERVAL.multipliedBy(3));
        }
        assertThat(holder()).isEqualTo(holder);
        assertThat(transitions(holder)).isEqualTo(before);
    }

    @Test
    void leavesANodeWhereNothingListensAndReportsTheDetection() throws Exception {
        String definition = """
                {"address":"%s","healthChecks":[
                  {"name":"port","listening":{"port":%d,"address":"127.0.0.1"},"interval":"1s","retryInterval":"200ms","failures":3},
                  {"name":"jvm","process":{"name":"java"}}]}""".formatted(CIDR, PORT);
        awaitDefined(definition);
        awaitTrue(
                "both checks pass everywhere",
                () -> nodes().stream()
                        .allMatch(node -> rest(node).get("/v1/health").body().contains("all 2 checks pass")));
        Node holder = awaitServed(Instant.now());

        application(holder).refuse();
        Node successor = awaitMovedFrom(holder);
        awaitTrue(
                "the timing is recorded",
                () -> shown().at("/lastTransition/from").asText().equals(holder.name())
                        && shown().at("/lastTransition/times").isObject());
        JsonNode move = shown().path("lastTransition");
        assertThat(move.path("reason").asText()).isEqualTo("UNHEALTHY");
        long detection = move.at("/times/detectionMillis").asLong();
        assertThat(detection).as("at least the two retries").isGreaterThanOrEqualTo(400);
        long outage = move.at("/times/clientOutageMillis").asLong();
        assertThat(outage).isEqualTo(detection + move.path("durationMillis").asLong());
        awaitTrue(
                "the metric has it",
                () -> Math.round(1000
                                * rest(successor).metric("quorumvip_vip_last_client_outage_seconds", "vip=\"default\""))
                        == outage);
        assertThat(cluster.cli(node(1), "status").output()).contains(" " + outage + " ms");
        assertThat(rest(holder).get("/v1/health").body()).contains("nothing listens on port " + PORT + "/TCP");
        heal(holder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"mode\":\"always\"}", "{\"mode\":\"delayed\",\"delay\":\"1s\"}"})
    void goesBackOnceToThePreferredNodeWhenItIsHealthy(String preemption) throws Exception {
        defineAnew(",\"priorities\":{\"n1\":200},\"preemption\":" + preemption);
        awaitTrue("n1 has it", probe.answersFromNowOn(node(1).mac()::equals));
        application(node(1)).answers(Manner.status(500));
        Node successor = awaitMovedFrom(node(1));
        long before = transitions(successor);

        heal(node(1));

        assertThat(awaitMovedFrom(successor)).isEqualTo(node(1));
        assertThat(transitions(node(1))).isEqualTo(before + 1);
        assertCameTo(node(1), "PREEMPTED");
    }

    @Test
    void isNowhereWhileNoApplicationIsWellUnlessItIsToStay() throws Exception {
        for (HttpApplication application : applications.values()) {
            application.answers(Manner.status(503));
        }
        awaitTrue("no node is healthy", () -> shown().path("unable").size() == nodeCount());
        awaitSilence();
        assertThat(nodes()).noneMatch(this::hasAddress);
        Node only = node(2);
        heal(only);
        assertThat(awaitServed(Instant.now())).isEqualTo(only);

        defineWith(",\"ifNoneHealthy\":\"stay\"");
        awaitTrue(
                "the leader and the holder know that",
                () -> nodes().stream()
                        .allMatch(node -> rest(node)
                                .get("/v1/vips/default")
                                .json()
                                .at("/spec/ifNoneHealthy")
                                .asText()
                                .equals("stay")));
        application(only).answers(Manner.status(503));
        awaitTrue("no node is healthy", () -> shown().path("unable").size() == nodeCount());
        Thread.sleep(1_000);
        assertThat(holder()).isEqualTo(only);
        // The holder first, so that no move is under way when the next test begins.
        heal(only);
        awaitPassing(only);
        for (Node node : allBut(only)) {
            heal(node);
        }
        defineWith("");
        awaitServed(Instant.now());
    }

    @Test
    @Tag("thorough")
    void aVipWithoutAPassingCheckIsGivenToNobodyAtFirst() throws Exception {
        applications
                .values()
                .forEach(application -> application.answers(asked -> Manner.status(asked.equals("/new") ? 500 : 200)));
        String path = "/v1/vips/new";
        assertThat(rest(node(2))
                        .request(
                                "PUT", path, "{\"address\":\"10.77.0.61/24\",\"healthChecks\":[" + check("/new") + "]}")
                        .status())
                .isEqualTo(202);
        awaitTrue(
                "its check fails everywhere",
                () -> rest(node(1)).get(path).json().path("unable").size() == nodeCount());
        assertThat(rest(node(1)).get(path).json().path("state").asText()).isEqualTo("UNASSIGNED");
        for (Node node : nodes()) {
            heal(node);
        }
        awaitTrue(
                "somebody has it",
                () -> rest(node(1)).get(path).json().path("state").asText().equals("HELD"));
        assertThat(rest(node(2)).request("DELETE", path, "").status()).isEqualTo(202);
        awaitServed(Instant.now());
    }

    private HttpApplication application(Node node) {
        return requireNonNull(applications.get(node));
    }

    private void heal(Node node) throws Exception {
        application(node).listen();
        application(node).answers(Manner.well());
    }

    /** As the first node has them, once it knows that {@code holder} has the VIP. */
    private long transitions(Node holder) {
        awaitTrue(
                "n1 knows that " + holder + " has it",
                () -> shown().at("/holder/name").asText().equals(holder.name()));
        return shown().path("transitions").asLong();
    }
}
