package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster that serves a VIP, shared by the tests of a class for as long as each leaves it whole; otherwise the next
 * one gets a new cluster. Whatever a test does, it fails when two nodes answered for the VIP meanwhile.
 *
 * <p>Logs and data stay under {@code target/e2e/CLASS-N/}. The agents have a {@linkplain Cluster#withLongLease long
 * lease}. Classes that need no options of their own extend {@link SharedClusterFixture}.
 */
@TestInstance(Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before each test
abstract class ClusterFixture {
    static final String VIP = "10.77.0.50";
    static final String CIDR = VIP + "/24";

    /** A second without an answer. A handover leaves a shorter gap. */
    private static final int SILENT_ROUNDS = 100;

    /** How long a test's leftovers may take to heal before the next test gets a new cluster. */
    private static final Duration HEALING = Duration.ofSeconds(5);

    private static final AtomicInteger NUMBER = new AtomicInteger();

    TestNetwork network;
    Cluster cluster;
    WireProbe probe;
    Instant testStart;
    private boolean running;
    private boolean everFormed = true;
    private boolean spoilt;

    /** A test that failed may have left anything behind. */
    @RegisterExtension
    final AfterTestExecutionCallback noticeFailure =
            context -> spoilt = spoilt || context.getExecutionException().isPresent();

    /** Discards the cluster and its network after this test. */
    final void spoil() {
        spoilt = true;
    }

    int nodeCount() {
        return 3;
    }

    /** The address that is watched. */
    String vip() {
        return VIP;
    }

    /** The same with its prefix length, as it is set. */
    String cidr() {
        return CIDR;
    }

    void startAgents() {
        cluster.found(nodes());
    }

    /** Creates {@link #network} and a {@link #cluster} on it. */
    void acquire() throws Exception {
        network = TestNetwork.create(nodeCount());
        cluster = newCluster();
    }

    final Cluster newCluster() throws IOException {
        return Cluster.withLongLease(network, getClass().getSimpleName() + "-" + NUMBER.incrementAndGet());
    }

    /**
     * The reverse of {@link #acquire}.
     *
     * @param intact whether all tests passed since then
     */
    void release(boolean intact) throws Exception {
        cluster.close();
    }

    /** Starts the agents, and serves the VIP. */
    void form() throws Exception {
        startAgents();
        awaitFounded();
        serve();
    }

    final void awaitFounded() {
        assertThat(cluster.awaitFounded(PATIENCE)).as(cluster::condition).isTrue();
    }

    /** Has a cluster without any VIP serve the one that is watched. */
    void serve() throws Exception {
        awaitTrue(
                "the cluster has a leader that takes the VIP",
                () -> rest(node(1)).putVip(cidr()).status() == 202);
        awaitServed(Instant.now());
        awaitKnown();
    }

    /** An agent may hear of a VIP a moment after its holder has bound it, and would tell until then that there is none. */
    void awaitKnown() {
        awaitTrue(
                "all agents know the VIP",
                () -> nodes().stream().noneMatch(node -> rest(node).vip().isEmpty()));
    }

    /** Whether the next test can use the cluster as it is. */
    boolean whole() {
        return nodes().stream()
                        .allMatch(node -> cluster.runs(node) && rest(node).ready())
                && probe.answering(Duration.ofSeconds(1)).isPresent();
    }

    /**
     * Whether so many members vote, and the last change of that has settled. All nodes are asked: one whose replica lags has
     * another one say who votes, but counts by itself what is open.
     */
    boolean haveSettled(int voters) {
        return nodes().stream()
                .allMatch(node -> rest(node).voters().size() == voters
                        && rest(node).metric("quorumvip_voters_settling", "") == 0);
    }

    @BeforeEach
    final void haveCluster() throws Exception {
        if (!running || spoilt || !Cluster.await(HEALING, this::whole)) {
            spoilt = true;
            closeCluster();
            // Each further test would take as long to fail.
            assertThat(everFormed).as("an earlier test could form a cluster").isTrue();
            everFormed = false;
            testStart = Instant.now();
            acquire();
            probe = WireProbe.start(network, vip());
            running = true;
            form();
            everFormed = true;
            spoilt = false;
        }
        testStart = Instant.now();
    }

    @AfterEach
    final void neverTwo() {
        if (!running) {
            return;
        }
        assertThat(verdictSince(testStart).doubleAnswers())
                .as("answers of two nodes for one VIP")
                .isEmpty();
    }

    /** Ends what {@link #form} or {@link #serve} began beside the agents, before the network goes. */
    void unform() throws Exception {}

    @AfterAll
    final void closeCluster() throws Exception {
        if (running) {
            running = false;
            try {
                unform();
            } finally {
                probe.close();
                release(!spoilt);
            }
        }
    }

    List<Node> nodes() {
        return network.nodes().subList(0, nodeCount());
    }

    /** @param number counted from 1 */
    Node node(int number) {
        return nodes().get(number - 1);
    }

    AgentRest rest(Node node) {
        return cluster.rest(node);
    }

    List<Node> allBut(Node... excluded) {
        List<Node> rest = new ArrayList<>(nodes());
        rest.removeAll(List.of(excluded));
        return rest;
    }

    /** The node that answers for the VIP. */
    Node holder() {
        return awaitServed(Instant.now());
    }

    /** Waits for an answer to a request sent after {@code since}, and fails when none comes in time. */
    Node awaitServed(Instant since) {
        try {
            Answer answer = probe.awaitAnswer(since, PATIENCE)
                    .orElseThrow(() ->
                            new AssertionError("no answer for the VIP after " + since + "\n" + cluster.condition()));
            return cluster.nodeOf(answer.mac()).orElseThrow();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until a node other than {@code former} answers, and fails when none does in time. */
    Node awaitMovedFrom(Node former) {
        awaitTrue(
                "the VIP answers on a node other than " + former,
                probe.answersFromNowOn(mac -> !mac.equals(former.mac())));
        return holder();
    }

    /** Waits until no node answers for the VIP. */
    void awaitSilence() {
        awaitSilence(probe);
    }

    /** The same for the address that {@code watching} asks for. */
    void awaitSilence(WireProbe watching) {
        awaitTrue("no node answers", () -> watching.silentRounds() >= SILENT_ROUNDS);
    }

    /** Fails unless this node, and no other, has answered every request since then. */
    void assertUninterrupted(Node holder, Instant since) {
        awaitServed(Instant.now());
        RecordingVerdict verdict = verdictSince(since);
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(holder.mac());
        assertThat(verdict.unansweredRounds()).as("requests without an answer").isEmpty();
    }

    /** Waits until this node shows the VIP as its own, and fails unless the VIP came for this reason. */
    void assertCameTo(Node holder, String reason) {
        Supplier<JsonNode> move = () -> vipIn(rest(holder).status()).path("lastTransition");
        awaitTrue(
                holder + " shows the move", () -> move.get().path("to").asText().equals(holder.name()));
        assertThat(move.get().path("reason").asText()).isEqualTo(reason);
    }

    /** Fails when anybody answers for the VIP within {@code duration} from now. */
    void assertNobodyAnswersFor(Duration duration) throws InterruptedException {
        assertThat(probe.awaitAnswer(Instant.now(), duration))
                .as("an answer for the VIP")
                .isEmpty();
    }

    void awaitAllReady() {
        awaitReady(nodes());
    }

    void awaitReady(List<Node> expected) {
        awaitTrue(
                expected + " are ready",
                () -> expected.stream().allMatch(node -> rest(node).ready()));
    }

    void awaitTrue(String what, BooleanSupplier condition) {
        cluster.awaitTrue(what, condition);
    }

    /** Waits until assertions hold that change nothing, and fails with the last one that did not. */
    static void awaitAsserted(ThrowingRunnable assertions) {
        Awaitility.await()
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .atMost(PATIENCE)
                .untilAsserted(assertions);
    }

    /** What the probe saw since then. */
    RecordingVerdict verdictSince(Instant from) {
        return new RecordingVerdict(probe.recording(from, Instant.now()));
    }

    /** The leader in the eyes of this node's agent, if it knows one. */
    Optional<Node> leaderSeenBy(Node node) {
        String name = rest(node).status().path("leader").path("name").asText();
        return nodes().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** {@code PUT /v1/vips/default}, asked of the first node: the VIP that is watched. */
    HttpReply define(String definition) {
        return rest(node(1)).request("PUT", "/v1/vips/default", definition);
    }

    /**
     * For what a test reads or prepares, not for the change that it is about. An agent answers 503 while it is cold or the leader
     * changes, so this waits for another answer. The request must do no harm if it arrives twice.
     */
    HttpReply awaitReply(Node node, String method, String path, String body) {
        return cluster.awaitReply(
                node + " answers " + method + " " + path, () -> rest(node).request(method, path, body));
    }

    /** As {@link #define}, for a definition that a test begins with or leaves behind. */
    void awaitDefined(String definition) {
        awaitAccepted(node(1), "PUT", "/v1/vips/default", definition);
    }

    /** See {@link Cluster#awaitAccepted}. */
    void awaitAccepted(Node node, String method, String path, String body) {
        cluster.awaitAccepted(() -> rest(node).request(method, path, body));
    }

    /** The same for {@code PUT /vip}. */
    void awaitVipSet(Node node, String cidr) {
        awaitAccepted(node, "PUT", "/vip", "{\"vip\":\"" + cidr + "\"}");
    }

    /** Waits until all agents, which must be voters, show the same definition of a VIP as held after the same move. */
    void awaitAtRest(String vip) {
        awaitTrue("all agree on the definition and the holder of " + vip, () -> {
            List<JsonNode> views = nodes().stream()
                    .map(node -> rest(node).get("/v1/vips/" + vip).json())
                    .toList();
            return views.stream()
                    .allMatch(view -> view.path("state").asText().equals("HELD")
                            && view.path("revision").equals(views.getFirst().path("revision"))
                            && view.path("transitions").equals(views.getFirst().path("transitions")));
        });
    }

    /** The VIP that is watched as the first node's agent shows it. */
    JsonNode shown() {
        return rest(node(1)).get("/v1/vips/default").json();
    }

    /** Moves a VIP by hand. A node that has just started or recovered is refused until the cluster knows that. */
    void move(String vip, Node to) {
        String body = "{\"to\":\"" + to + "\"}";
        awaitTrue(
                "the move of " + vip + " to " + to + " is accepted",
                () -> rest(node(1))
                                .request("POST", "/v1/vips/" + vip + "/move", body)
                                .status()
                        == 202);
    }

    /** The entry of the VIP in an agent's {@code /v1/status}. */
    static JsonNode vipIn(JsonNode status) {
        for (JsonNode vip : status.path("vips")) {
            if (vip.at("/addresses/0").asText().startsWith(VIP + "/")) {
                return vip;
            }
        }
        throw new AssertionError("the VIP is not in " + status);
    }

    /** Runs {@code nft} on a node. */
    static Programs.Outcome nft(Node node, String... arguments) {
        return nft(node.namespace(), arguments);
    }

    static Programs.Outcome nft(NetworkNamespace machine, String... arguments) {
        List<String> command = new ArrayList<>(List.of("nft"));
        command.addAll(List.of(arguments));
        return machine.attempt(command, PATIENCE);
    }

    /** Whether the node's kernel has the VIP on an interface, served or not. */
    boolean hasAddress(Node node) {
        return hasAddress(node, vip());
    }

    /** Whether the node's kernel has an address, given without prefix length, on an interface. */
    static boolean hasAddress(Node node, String address) {
        return node.namespace().ip("-oneline", "address", "show", "to", address).contains(address);
    }
}
