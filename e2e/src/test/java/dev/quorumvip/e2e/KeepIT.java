package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A VIP with {@code onQuorumLoss: keep} beside one without, both on one node at first. Of the latter the fixture sees to
 * it that no two nodes ever answer for it.
 */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class KeepIT extends SharedClusterFixture {
    private static final String KEPT = "10.77.0.80";

    private WireProbe kept;

    @Override
    void serve() throws Exception {
        kept = WireProbe.start(network, KEPT);
        super.serve();
    }

    @Override
    void unform() {
        kept.close();
    }

    /** Both VIPs are on one node. */
    @BeforeEach
    void prepare() {
        HttpReply put = awaitReply(
                node(1), "PUT", "/v1/vips/kept", "{\"address\":\"" + KEPT + "/24\",\"onQuorumLoss\":\"keep\"}");
        assertThat(put.status()).isEqualTo(202);
        assertThat(put.json().at("/warnings/0").asText()).contains("two machines may answer");
        Node holder = holder();
        awaitTrue("the VIP kept is somewhere", () -> withKept().size() == 1);
        if (!withKept().contains(holder)) {
            move("kept", holder);
        }
        awaitTrue("both are on " + holder, () -> withKept().equals(List.of(holder)));
        // A node binds a VIP on the leader's notice, and may learn of 'onQuorumLoss: keep' only later.
        awaitAtRest("kept");
        testStart = Instant.now();
    }

    @Test
    void holderThatIsCutOffKeepsItsOwnUntilThePartitionHeals() throws Exception {
        Node holder = holder();
        long removed = removals(holder, "default");
        long keptRemoved = removals(holder, "kept");
        Fault.SEVER.inject(cluster, holder);
        awaitMovedFrom(holder);
        awaitTrue("the VIP without keep is off", () -> !hasAddress(holder));
        awaitTrue("another node has the kept one as well", () -> withKept().size() == 2);
        Instant both = Instant.now();
        awaitTrue("both answer for it", () -> answeringSince(both).size() == 2);
        awaitTrue("the removal is logged", () -> removals(holder, "default") > removed);
        assertThat(removals(holder, "kept")).as("it was never removed").isEqualTo(keptRemoved);

        JsonNode vip = keptIn(rest(holder).status());
        assertThat(vip.path("state").asText()).isEqualTo("UNKNOWN");
        assertThat(vip.path("keptWithoutQuorum").asBoolean()).isTrue();
        assertThat(rest(holder).status().path("warnings").toString())
                .contains("virtual IP kept is kept without a quorum");
        assertThat(rest(holder).metric("quorumvip_vip_kept_without_quorum", "vip=\"kept\""))
                .isEqualTo(1.0);
        assertThat(cluster.cli(holder, "status").output()).contains("kept by this node, without a quorum");
        assertThat(Files.readString(cluster.log(holder))).contains("this node has no quorum, but keeps the VIP");
        Node other = allBut(holder).getFirst();
        assertThat(keptIn(rest(other).status()).path("keptWithoutQuorum").asBoolean())
                .isFalse();

        Fault.SEVER.mend(cluster, holder);
        awaitTrue("one node has it", () -> withKept().size() == 1);
        Instant healed = Instant.now();
        assertThat(withKept()).as("the node that the cluster gave it to").doesNotContain(holder);
        awaitAllReady();
        Thread.sleep(Duration.ofSeconds(1));
        awaitTrue("it is answered for", () -> !answeringSince(healed).isEmpty());
        assertThat(answeringSince(healed)).hasSize(1);
        assertThat(keptIn(rest(holder).status()).path("keptWithoutQuorum").asBoolean())
                .isFalse();
        assertThat(rest(holder).get("/metrics").body()).doesNotContain("quorumvip_vip_kept_without_quorum{");
    }

    @Test
    @Tag("thorough")
    void aNodeThatIsLeftAloneServesItUntilAMajoritySaysWhoHasIt() throws Exception {
        Node survivor = holder();
        allBut(survivor).forEach(node -> Fault.PAUSE.inject(cluster, node));
        awaitTrue("the VIP without keep is off", () -> !hasAddress(survivor));
        Instant alone = Instant.now();
        awaitTrue("it answers for the kept one", () -> !answeringSince(alone).isEmpty());
        Instant answered = Instant.now();
        Thread.sleep(Duration.ofSeconds(3));
        assertThat(kept.awaitAnswer(Instant.now(), PATIENCE)).isPresent();
        assertThat(new RecordingVerdict(kept.recording(answered, Instant.now())).unansweredRounds())
                .isEmpty();

        allBut(survivor).forEach(node -> Fault.PAUSE.mend(cluster, node));
        awaitTrue(
                "it is held by one node, by the word of a majority",
                () -> keptIn(rest(survivor).status()).path("state").asText().equals("HELD"));
        awaitTrue("it is on one node", () -> withKept().size() == 1);
        awaitServed(Instant.now());
        awaitAllReady();
    }

    @Test
    @Tag("thorough")
    void theKernelTakesItOffWhenItsAgentDiesAndARestartDoesNotBringItBack() throws Exception {
        Node survivor = holder();
        allBut(survivor).forEach(node -> Fault.KILL.inject(cluster, node));
        awaitTrue("the VIP without keep is off", () -> !hasAddress(survivor));
        assertThat(withKept()).containsExactly(survivor);
        Fault.KILL.inject(cluster, survivor);
        awaitTrue("it is off", () -> withKept().isEmpty());

        Fault.KILL.mend(cluster, survivor);
        awaitTrue("the agent answers", () -> rest(survivor).tryGet("/livez").isPresent());
        Thread.sleep(Duration.ofSeconds(3));
        assertThat(withKept()).as("nobody has it without a quorum").isEmpty();

        allBut(survivor).forEach(node -> Fault.KILL.mend(cluster, node));
        awaitAllReady();
        awaitTrue("it is on one node", () -> withKept().size() == 1);
        awaitServed(Instant.now());
    }

    @Test
    @Tag("thorough")
    void anAgentThatWasStoppedKeepsNothingWhenItGoesOn() throws Exception {
        Node holder = holder();
        Fault.PAUSE.inject(cluster, holder);
        awaitTrue("another node has it", () -> withKept().stream().anyMatch(node -> !node.equals(holder)));
        Thread.sleep(Duration.ofSeconds(2));
        Fault.PAUSE.mend(cluster, holder);
        awaitAllReady();
        awaitTrue("one node has it", () -> withKept().size() == 1);
        assertThat(new RecordingVerdict(kept.recording(testStart, Instant.now())).doubleAnswers())
                .isEmpty();
    }

    private Set<NodeMac> answeringSince(Instant from) {
        return kept.recording(from, Instant.now()).answers().stream()
                .map(Answer::mac)
                .collect(Collectors.toSet());
    }

    private long removals(Node node, String vip) {
        return cluster.agent(node)
                .output()
                .lines()
                .filter(line -> line.contains("VIP removed") && line.contains("vip=\"" + vip + "\""))
                .count();
    }

    private List<Node> withKept() {
        return nodes().stream()
                .filter(node -> node.namespace()
                        .ip("-oneline", "address", "show", "to", KEPT)
                        .contains(KEPT))
                .toList();
    }

    private static JsonNode keptIn(JsonNode status) {
        return Optional.of(status.path("vips"))
                .flatMap(vips -> vips.valueStream()
                        .filter(vip -> vip.path("name").asText().equals("kept"))
                        .findFirst())
                .orElseThrow(() -> new AssertionError("the VIP is not in " + status));
    }
}
