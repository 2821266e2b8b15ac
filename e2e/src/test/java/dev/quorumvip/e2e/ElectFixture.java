package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.app.HttpApplication;
import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.consul.ConsulCluster;
import dev.quorumvip.e2e.consul.Electors;
import dev.quorumvip.e2e.consul.Snippet;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Three servers of Consul on nodes of their own, and two machines with an agent and an application, for electors; as
 * docs/machines/ELECTION.md prints it. One Consul for all tests of a class, and as a rule new electors for each.
 */
@Tag("consul")
@TestInstance(Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before each test
abstract class ElectFixture {
    static final String VIP = "10.77.0.50";

    /** For a test that waits for the liveness check to fail. It still outlasts a pause of 3 s. */
    static final String SHORT_LIVENESS = "--liveness-ttl=5s";

    private static final int APPLICATION_PORT = 9000;
    private static final Path RESULTS = Path.of("target", "e2e").toAbsolutePath();

    private final Map<Node, HttpApplication> applications = new LinkedHashMap<>();
    TestNetwork network;
    ConsulCluster consul;
    Electors electors;
    String token;

    @BeforeAll
    final void haveConsul() throws Exception {
        assumeTrue(
                ConsulCluster.program().isPresent(),
                "skipped: CONSUL_BIN names no Consul program; bin/test fetches one");
        network = TestNetwork.create(5);
        Path directory = RESULTS.resolve(getClass().getSimpleName());
        // A former run's.
        Cluster.deleteTree(directory);
        consul = ConsulCluster.start(network, directory, network.nodes().subList(2, 5));
        electors = new Electors(network, consul, directory, VIP);
        token = consul.printedToken(first());
        for (Node node : machines()) {
            applications.put(node, HttpApplication.start(node.namespace(), APPLICATION_PORT));
            registerCheck(node);
        }
        install();
        begin();
    }

    /** What a class needs besides. */
    void begin() throws Exception {}

    void end() throws Exception {}

    @AfterAll
    final void close() throws Exception {
        if (network == null) {
            return;
        }
        if (electors != null) {
            electors.close();
        }
        end();
        for (HttpApplication application : applications.values()) {
            application.close();
        }
        if (consul != null) {
            consul.close();
        }
        network.close();
    }

    private void install() {
        machines().forEach(node -> electors.install(node, token));
    }

    @AfterEach
    final void stopElectors() {
        if (!keepsElectors()) {
            electors.stopAll();
        }
        applications.values().forEach(application -> application.answers(Manner.well()));
    }

    /** Whether the test that has just ended leaves its electors to the next one. */
    boolean keepsElectors() {
        return false;
    }

    /** As the agent reads it from the file that is printed, with a timeout that outlasts the pauses of a busy machine. */
    private void registerCheck(Node node) throws IOException {
        Path file = consul.certificate("web-" + node.name() + ".hcl");
        Files.writeString(file, Snippet.named("check", "timeout  = \"1s\"", "timeout  = \"10s\""));
        var registered = consul.cli(node, "services", "register", file.toString());
        assertThat(registered.exitCode()).as(registered.output()).isZero();
        awaitTrue(
                "the check passes on " + node,
                () -> consul.done(node, "GET", "/v1/agent/checks", "")
                        .at("/web-alive/Status")
                        .asText()
                        .equals("passing"));
    }

    /** What the VIP is for, on that node. */
    HttpApplication application(Node node) {
        return requireNonNull(applications.get(node));
    }

    /** Where electors run. */
    List<Node> machines() {
        return network.nodes().subList(0, 2);
    }

    Node first() {
        return machines().getFirst();
    }

    Node other(Node node) {
        return machines().get(node.equals(first()) ? 1 : 0);
    }

    /** Returns when another server of Consul leads; {@link ConsulCluster#restore} brings this one back. */
    void killConsulsLeader() {
        List<Node> seen = new ArrayList<>();
        awaitTrue(
                "Consul has a leader",
                () -> consul.leaderSeenBy(first()).map(seen::add).isPresent());
        Node leader = seen.getFirst();
        consul.kill(leader);
        awaitTrue(
                "Consul has another leader",
                () -> consul.leaderSeenBy(first())
                                .filter(now -> !now.equals(leader))
                                .isPresent()
                        && consul.works(first()));
    }

    /** Consul's agents look for one that they lost only each half minute. */
    void haveConsulFind(Node node) {
        Node server = consul.servers().getFirst();
        awaitTrue(
                "Consul's agents on " + server + " and " + node + " see each other",
                () -> consul.cli(server, "join", node.address()).succeeded() && consul.works(node));
    }

    /** Starts one on each machine, the first of which leads. */
    void startBoth(String... options) {
        machines().forEach(this::deregisterKilledElectors);
        electors.start(first(), options);
        awaitLeader(first());
        electors.start(other(first()), options);
        awaitLogged(other(first()), "another node leads");
    }

    /**
     * Consul's agent would do it a minute after the kill. If the servers have no leader just then, it waits for one and takes no
     * reports meanwhile. So the liveness check of a running elector would fail.
     */
    private void deregisterKilledElectors(Node node) {
        for (JsonNode service : consul.done(node, "GET", "/v1/agent/services", "")) {
            if (service.path("Service").asText().equals("quorumvip-elect")) {
                consul.done(
                        node,
                        "PUT",
                        "/v1/agent/service/deregister/" + service.path("ID").asText(),
                        "");
            }
        }
    }

    /** By the key, which may be left from an earlier elector, and by its own word, which follows all that it logged before. */
    void awaitLeader(Node node) {
        awaitTrue(
                node + " is the leader",
                () -> leads(node) && Optional.of(Electors.hostName(node)).equals(value()));
    }

    void awaitLogged(Node node, String text) {
        awaitTrue("the elector on " + node + " says '" + text + "'", () -> electors.count(node, text) > 0);
    }

    /** Whether the last word of the elector there is that it leads. */
    boolean leads(Node node) {
        String output = electors.output(node);
        return output.lastIndexOf("LOCK ACQUIRED") > output.lastIndexOf("LOCK LOST");
    }

    /**
     * Whether one leads and the other does not, by the key and by their own word. Which one that is after a machine was cut off
     * is up to Consul: on its return it may take the others for dead for a moment, and their sessions end.
     */
    boolean allAgree() {
        Optional<String> leader = value();
        return leader.isPresent()
                && machines().stream()
                        .allMatch(node -> electors.runs(node)
                                && leads(node) == Electors.hostName(node).equals(leader.get()));
    }

    /** The key's value as the first server that answers has it. */
    Optional<String> value() {
        for (Node server : consul.servers()) {
            try {
                return consul.value(server, Electors.KEY);
            } catch (IOException e) {
                // The next one may know.
            }
        }
        return Optional.empty();
    }

    void awaitTrue(String what, BooleanSupplier condition) {
        if (!Cluster.await(PATIENCE, condition)) {
            StringBuilder said = new StringBuilder();
            for (Node node : machines()) {
                try {
                    said.append("%n--- %s%n%s".formatted(node, electors.output(node)));
                } catch (IllegalStateException notStarted) {
                    said.append("%n--- %s: no elector".formatted(node));
                }
            }
            throw new AssertionError("not within %s: %s%s".formatted(PATIENCE, what, said));
        }
    }
}
