package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * A VIP's address is on a member, and no agent put it there: somebody typed it in, or keepalived left it. Three voters,
 * and a member that does not vote.
 */
@Tag("thorough")
@TestInstance(Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // the fields are set before the tests
class StrayAddressIT {
    private static final String LEFT = "10.77.0.70";

    /** Two attempts are made in that time, and an address lifetime ends. */
    private static final Duration LONG_ENOUGH = Duration.ofSeconds(2);

    private final Map<WireProbe, Instant> probes = new LinkedHashMap<>();
    private TestNetwork network;
    private Cluster cluster;
    private Node spare;

    @BeforeAll
    void form() throws Exception {
        network = TestNetwork.create(4);
        cluster = Cluster.withLongLease(network, getClass().getSimpleName());
        List<Node> voters = network.nodes().subList(0, 3);
        spare = node(4);
        cluster.found(voters);
        type(spare, LEFT + "/24"); // before its agent starts
        cluster.start(spare, cluster.optionsAlone(spare).joining(voters));
        assertThat(cluster.awaitReady(network.nodes(), PATIENCE)).isTrue();
        assertThat(cluster.awaitVoters(3, node(1), PATIENCE)).isTrue();
    }

    @AfterAll
    void remove() {
        cluster.close();
    }

    private WireProbe watch(String address) throws Exception {
        WireProbe probe = WireProbe.start(network, address);
        probes.put(probe, Instant.now());
        return probe;
    }

    /** Of the addresses that were watched; the next ones are watched anew. */
    @AfterEach
    void neverTwo() {
        Map<WireProbe, Instant> watched = Map.copyOf(probes);
        probes.clear();
        watched.keySet().forEach(WireProbe::close);
        assertThat(watched)
                .allSatisfy((probe, since) -> assertThat(
                                new RecordingVerdict(probe.recording(since, Instant.now())).doubleAnswers())
                        .as("answers of two nodes for one address")
                        .isEmpty());
    }

    @Test
    void whatAMemberHasIsNotClaimedUntilItIsTakenOffAsStatusSays() throws Exception {
        WireProbe probe = watch(LEFT);
        Instant start = Instant.now();
        define("left", "{\"address\":\"" + LEFT + "/24\"}");
        Thread.sleep(LONG_ENOUGH);
        assertThat(probe.recording(start, Instant.now()).answers())
                .extracting(Answer::mac)
                .containsOnly(spare.mac());
        run(spare, awaitRemedy("left", spare));
        Instant free = Instant.now();
        awaitTrue(
                "a member has it by assignment",
                () -> !probe.recording(free, Instant.now()).answers().isEmpty());
        awaitTrue("the conflict is over", () -> conflict("left").isNull());
    }

    @Test
    void whatIsTypedInWhileAnotherHoldsItNeverAnswersAndIsReportedUntilItIsGone() throws Exception {
        String vip = "10.77.0.71";
        define("typed", "{\"address\":\"" + vip + "/24\"}");
        awaitHeld("typed");
        move("typed", node(1));
        Node other = node(2);
        for (Node standby : List.of(other, spare)) {
            awaitTrue(
                    standby + " knows of the claim",
                    () -> standby.namespace()
                            .attempt(List.of("nft", "list set arp quorumvip_8800 guarded"), PATIENCE)
                            .output()
                            .contains(vip));
        }
        watch(vip);
        type(spare, vip + "/24");
        Thread.sleep(LONG_ENOUGH);
        run(spare, "ip address del " + vip + "/24 dev " + Node.INTERFACE);
        type(other, vip + "/24");
        awaitRemedy("typed", other);
        cluster.terminate(other);
        assertThat(cluster.awaitEnd(other, PATIENCE)).hasValue(0);
        cluster.restart(other);
        assertThat(cluster.awaitReady(network.nodes(), PATIENCE)).isTrue();
        awaitRemedy("typed", other);
        new Advice(cluster).followAdvice(other, FindingCode.ADDRESS_CONFLICT, "ip address del 10.77.0.71/24");
        awaitTrue("the conflict is over", () -> conflict("typed").isNull());
    }

    @Test
    void aHolderIsSilentOnceItGaveAVipBackThatWasTypedInBeside() throws Exception {
        String vip = "10.77.0.72";
        String vip6 = "fd00:77::72";
        Node first = node(2);
        type(first, vip + "/24");
        type(first, vip6 + "/64", "nodad");
        define("beside", "{\"addresses\":[\"" + vip + "/24\",\"" + vip6 + "/64\"],\"conflictPolicy\":\"report\"}");
        awaitHeld("beside");
        move("beside", first);
        WireProbe probe = watch(vip);
        watch(vip6);
        move("beside", node(1));
        type(node(1), vip + "/24");
        cluster.terminate(node(1));
        assertThat(cluster.awaitEnd(node(1), PATIENCE)).hasValue(0);
        assertThat(probe.awaitAnswer(Instant.now().plus(LONG_ENOUGH), PATIENCE)).isPresent();
        neverTwo();
        cluster.restart(node(1));
        assertThat(cluster.awaitReady(network.nodes(), PATIENCE)).isTrue();
    }

    /** As direct server return has it on every machine behind the VIP. */
    @Test
    void whatAMemberHasForItselfAloneIsNoConflict() throws Exception {
        String vip = "10.77.0.73";
        node(3).namespace().sysctl("net.ipv4.conf.all.arp_ignore=1");
        run(node(3), "ip address add " + vip + "/32 dev lo");
        watch(vip);
        define("direct", "{\"address\":\"" + vip + "/24\"}");
        awaitHeld("direct");
        assertThat(conflict("direct").isNull()).isTrue();
    }

    private Node node(int number) {
        return network.nodes().get(number - 1);
    }

    private static void type(Node node, String address, String... more) {
        run(node, "ip address add " + address + " dev " + Node.INTERFACE + " " + String.join(" ", more));
    }

    private static void run(Node node, String command) {
        assertThat(node.namespace()
                        .attempt(List.of(command.strip().split(" ")), PATIENCE)
                        .succeeded())
                .as("'%s' on %s", command, node)
                .isTrue();
    }

    private void define(String name, String definition) {
        cluster.awaitAccepted(() -> cluster.rest(node(2)).request("PUT", "/v1/vips/" + name, definition));
    }

    private JsonNode vip(String name) {
        return cluster.rest(node(2)).get("/v1/vips/" + name).json();
    }

    private JsonNode conflict(String name) {
        return vip(name).path("addressConflict");
    }

    private Node awaitHeld(String name) {
        return cluster.awaitPresent("somebody holds " + name, () -> holder(name));
    }

    private Optional<Node> holder(String name) {
        JsonNode vip = vip(name);
        return network.nodes().stream()
                .filter(node -> vip.path("state").asText().equals("HELD"))
                .filter(node -> vip.at("/holder/name").asText().equals(node.name()))
                .findFirst();
    }

    private void move(String name, Node to) {
        cluster.awaitAccepted(() ->
                cluster.rest(node(2)).request("POST", "/v1/vips/" + name + "/move", "{\"to\":\"" + to.name() + "\"}"));
        awaitTrue(to + " holds " + name, () -> holder(name).filter(to::equals).isPresent());
    }

    /** Waits until status says where the address is, and returns the command that it recommends. */
    private String awaitRemedy(String name, Node where) {
        return cluster.awaitPresent(
                "status says that " + name + " is on " + where,
                () -> Optional.of(conflict(name))
                        .filter(conflict -> conflict.path("member").asText().equals(where.name()))
                        .filter(conflict -> conflict.path("interface").asText().equals(Node.INTERFACE))
                        .map(conflict -> conflict.path("remedy").asText()));
    }

    private void awaitTrue(String what, BooleanSupplier condition) {
        cluster.awaitTrue(what, condition);
    }
}
