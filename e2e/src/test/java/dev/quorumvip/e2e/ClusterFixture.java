package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.net.Command;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.ProcessorWaits;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.Recording;
import dev.quorumvip.e2e.probe.Verdict;
import dev.quorumvip.e2e.probe.Verdict.Outage;
import dev.quorumvip.e2e.probe.WireProbe;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster that serves a VIP, shared by the tests of a class for as long as each leaves it whole; otherwise the next
 * one gets a new cluster. Whatever a test does, it fails when two nodes answered for the VIP meanwhile.
 *
 * <p>Logs and data stay under {@code target/e2e/CLASS-N/}. See {@link SharedClusterFixture} for classes that need nothing special.
 */
@TestInstance(Lifecycle.PER_CLASS)
@ExtendWith(RepeatOnBusyMachine.class)
@SuppressWarnings("NullAway.Init") // the fields are set before each test
abstract class ClusterFixture implements RepeatOnBusyMachine.Repeatable {
    static final String VIP = "10.77.0.50";
    static final String CIDR = VIP + "/24";

    /** Within this time of a fault the VIP must answer again. */
    static final Duration SERVED_AGAIN = Duration.ofSeconds(3);

    private static final Duration SILENCE = Duration.ofSeconds(1);

    /** The start of a JVM on a busy machine, and the way into the quorum. */
    static final Duration READY = Duration.ofSeconds(90);

    private static final Path RESULTS = Path.of("target", "e2e").toAbsolutePath();
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /** What stands when no class uses it. The end of this JVM takes it away. */
    private record Standing(TestNetwork network, Cluster cluster) {}

    private static final Queue<Standing> LEFT = new ConcurrentLinkedQueue<>();

    TestNetwork network;
    Cluster cluster;
    WireProbe probe;
    Instant testStart;
    private ProcessorWaits waits;
    private boolean running;

    /** Whether {@link #serve}, or a {@link #form} of a class's own, has begun what {@link #unform} ends. */
    private boolean serving;

    private boolean everFormed = true;
    private boolean spoilt;

    /** A test that failed may have left anything behind. */
    @RegisterExtension
    final AfterTestExecutionCallback noticeFailure =
            context -> spoilt = spoilt || context.getExecutionException().isPresent();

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

    /** Whether this class goes on with what another one left, and leaves what it has to the next. */
    boolean shares() {
        return false;
    }

    /** Starts the agents, and has them serve the VIP. */
    void form() throws Exception {
        startAgents();
        assertThat(cluster.awaitFounded(READY))
                .as("all agents are ready, and voters, within %s", READY)
                .isTrue();
        serving = true;
        serve();
    }

    /** Has a cluster without any VIP serve the one that is watched. */
    void serve() throws Exception {
        assertThat(rest(node(1)).putVip(cidr()).status()).isEqualTo(202);
        awaitServed(Instant.now(), READY);
        awaitKnown();
    }

    /** An agent may hear of a VIP a moment after its holder has bound it, and would tell until then that there is none. */
    void awaitKnown() {
        awaitTrue(
                "all agents know the VIP",
                READY,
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
    final void haveCluster() throws Throwable {
        haveWholeCluster();
        RepeatOnBusyMachine.attempt("preparing a test", this::prepare, () -> {
            spoilt = true;
            haveWholeCluster();
        });
    }

    private void haveWholeCluster() throws Throwable {
        testStart = Instant.now();
        if (!running || spoilt || !Cluster.await(Duration.ofSeconds(5), this::whole)) {
            closeCluster();
            // Once is enough to tell: each further try would take as long to fail.
            assertThat(everFormed).as("an earlier test could form a cluster").isTrue();
            everFormed = false;
            RepeatOnBusyMachine.attempt("forming a cluster", this::formAnew, this::closeCluster);
            everFormed = true;
            spoilt = false;
        }
        testStart = Instant.now();
        waits = ProcessorWaits.start();
    }

    /** What a test needs beside the cluster. In place of {@code @BeforeEach}, which a repetition would go without. */
    void prepare() throws Exception {}

    private void formAnew() throws Exception {
        Standing former = LEFT.poll();
        while (!shares() && former != null) {
            // Classes that share run together, so nobody will ask for it.
            former.cluster().close();
            former = LEFT.poll();
        }
        if (former != null) {
            network = former.network();
            cluster = former.cluster();
            if (Cluster.await(READY, () -> haveSettled(nodeCount())) && clear()) {
                System.out.println(getClass().getSimpleName() + " goes on with the cluster in " + cluster.directory());
                probe = WireProbe.start(network, vip());
                running = true;
                serving = true;
                serve();
                return;
            }
            cluster.close();
        }
        network = TestNetwork.create(nodeCount());
        cluster = Cluster.on(network, RESULTS.resolve(getClass().getSimpleName() + "-" + NUMBER.incrementAndGet()));
        probe = WireProbe.start(network, vip());
        running = true;
        serving = !shares();
        form();
    }

    /** Takes all VIPs away; false if one stays. */
    private boolean clear() {
        for (JsonNode vip : rest(node(1)).get("/v1/vips").json().path("vips")) {
            rest(node(1)).request("DELETE", "/v1/vips/" + vip.path("name").asText(), "");
        }
        return Cluster.await(
                SERVED_AGAIN,
                () -> nodes().stream()
                        .allMatch(node ->
                                rest(node).get("/v1/vips").json().path("vips").isEmpty()));
    }

    @Override
    public final void beginAgain() throws Throwable {
        neverTwo();
        spoilt = true;
        haveCluster();
    }

    @AfterEach
    final void neverTwo() {
        assertThat(verdictSince(testStart).doubleAnswers())
                .as("answers of two nodes for one VIP")
                .isEmpty();
    }

    /** Ends what {@link #form} or {@link #serve} began beside the agents, before the network goes. */
    void unform() throws Exception {}

    @AfterAll
    final void leaveOrCloseCluster() throws Exception {
        if (running && shares() && !spoilt && whole()) {
            running = false;
            unform();
            probe.close();
            LEFT.add(new Standing(network, cluster));
        } else {
            closeCluster();
        }
    }

    private void closeCluster() throws Exception {
        if (running) {
            running = false;
            if (serving) {
                unform();
            }
            probe.close();
            cluster.close();
        }
    }

    List<Node> nodes() {
        return network.nodes();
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
        return awaitServed(Instant.now(), SERVED_AGAIN);
    }

    /** Waits for an answer to a request sent after {@code since}, and fails when none comes in time. */
    Node awaitServed(Instant since, Duration limit) {
        awaitTrue(
                "an answer for the VIP after " + since,
                limit,
                () -> nextAnswer(since).isPresent());
        return cluster.nodeOf(nextAnswer(since).orElseThrow().mac()).orElseThrow();
    }

    /** Empty when none comes within some rounds of asking. */
    private Optional<Answer> nextAnswer(Instant since) {
        try {
            return probe.awaitAnswer(since, WireProbe.INTERVAL.multipliedBy(5));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until a node other than {@code former} answers, and fails when none does in time. */
    Node awaitMovedFrom(Node former, Duration limit) {
        awaitTrue(
                "the VIP answers on a node other than " + former,
                limit,
                probe.answersFromNowOn(mac -> !mac.equals(former.mac())));
        return holder();
    }

    /**
     * How long something may take that is quick on a machine with processors to spare. On another it may take as long as a failover:
     * how quick it is says {@code bin/bench}.
     */
    Duration unlessBusy(Duration limit) {
        return RepeatOnBusyMachine.isBusy(waits) ? SERVED_AGAIN : limit;
    }

    /**
     * Waits until nobody has answered for the VIP for a second. In less time there may be a handover, or the probe may have had no
     * processor.
     */
    void awaitSilence(Duration limit) {
        awaitTrue(
                "nobody answers for the VIP",
                limit.plus(SILENCE),
                () -> probe.answering(SILENCE).isEmpty());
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
                READY,
                () -> expected.stream().allMatch(node -> rest(node).ready()));
    }

    void awaitTrue(String what, Duration limit, BooleanSupplier condition) {
        if (!RepeatOnBusyMachine.await(limit, condition)) {
            throw new AssertionError("not within %s: %s%n%s".formatted(limit, what, cluster.condition()));
        }
    }

    /** What the probe saw since then. */
    Verdict verdictSince(Instant from) {
        return new Verdict(probe.recording(from, Instant.now()));
    }

    /** The longest time without an answer since {@code fault}, up to the latest answer. */
    Outage outageSince(Instant fault) {
        return outageSince(fault, probe);
    }

    /** The same, of the address that {@code probe} watches. */
    static Outage outageSince(Instant fault, WireProbe probe) {
        Recording all = probe.recording(fault.minusMillis(200), Instant.now());
        Recording untilLastAnswer =
                probe.recording(all.from(), all.answers().getLast().sentAt());
        return new Verdict(untilLastAnswer).longestOutageSince(fault);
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

    /** The VIP that is watched as the first node's agent shows it. */
    JsonNode shown() {
        return rest(node(1)).get("/v1/vips/default").json();
    }

    /** Moves a VIP by hand. A node that has just started or recovered is refused until the cluster knows that. */
    void move(String vip, Node to) {
        Supplier<HttpReply> request =
                () -> rest(node(1)).request("POST", "/v1/vips/" + vip + "/move", "{\"to\":\"" + to + "\"}");
        HttpReply reply = request.get();
        for (int again = 0; again < 10 && reply.status() == 409; again++) {
            reply = request.get();
        }
        assertThat(reply.status()).as(reply.body()).isEqualTo(202);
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
    static Command.Outcome nft(Node node, String... arguments) {
        return nft(node.namespace(), arguments);
    }

    static Command.Outcome nft(NetworkNamespace machine, String... arguments) {
        List<String> command = new ArrayList<>(List.of("nft"));
        command.addAll(List.of(arguments));
        return machine.attempt(command, Duration.ofSeconds(10));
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
