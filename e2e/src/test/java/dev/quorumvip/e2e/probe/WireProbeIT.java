package dev.quorumvip.e2e.probe;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** The judge is judged first: with addresses set by hand, so that what it must find is known. */
@TestInstance(Lifecycle.PER_CLASS)
class WireProbeIT {

    private TestNetwork network;
    private WireProbe probe;

    String vip() {
        return "10.77.0.50";
    }

    /** Puts the address on as a holder does. */
    void give(Node node) {
        node.namespace().ip("address", "add", vip() + "/32", "dev", Node.INTERFACE);
    }

    void take(Node node) {
        node.namespace().ip("address", "delete", vip() + "/32", "dev", Node.INTERFACE);
    }

    @BeforeAll
    void start() throws Exception {
        network = TestNetwork.create(3);
        probe = WireProbe.start(network, vip());
    }

    @AfterAll
    void stop() {
        probe.close();
        network.close();
    }

    @Test
    void findsNobodyThenOneHolderThenNobody() throws Exception {
        Node node = network.nodes().get(1);
        Instant start = Instant.now();
        assertThat(probe.awaitAnswer(start, Duration.ofMillis(200))).isEmpty();

        give(node);
        assertThat(probe.awaitAnswer(start, PATIENCE)).map(Answer::mac).contains(node.mac());
        // Nothing announced it, so the client's kernel has to ask for the address.
        await(() -> probe.recording(start, Instant.now()).echoes().stream()
                        .filter(Echo::answered)
                        .count()
                > 30);
        // Echo requests that waited for that are answered at once, so they say nothing about the number of rounds.
        await(() -> probe.recording(start, Instant.now()).answers().size() > 30);
        take(node);
        Instant taken = Instant.now();
        await(() -> probe.silentRounds() > 30);

        Recording recording = probe.recording(start, Instant.now());
        RecordingVerdict verdict = new RecordingVerdict(recording);
        assertThat(verdict.doubleAnswers()).isEmpty();
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(node.mac());
        assertThat(recording.answers()).hasSizeGreaterThan(30);
        assertThat(recording.echoes()).filteredOn(Echo::answered).hasSizeGreaterThan(30);
        assertThat(verdict.lostEchoes()).isGreaterThan(10);
        assertThat(probe.awaitAnswer(taken, Duration.ofMillis(100))).isEmpty();
    }

    @Test
    void findsTwoHolders() throws Exception {
        Node first = network.nodes().get(0);
        Node second = network.nodes().get(2);
        Instant start = Instant.now();
        give(first);
        give(second);
        await(() -> !new RecordingVerdict(probe.recording(start, Instant.now()))
                .doubleAnswers()
                .isEmpty());
        take(first);
        take(second);

        RecordingVerdict verdict = new RecordingVerdict(probe.recording(start, Instant.now()));
        assertThat(verdict.doubleAnswers()).isNotEmpty();
        assertThat(verdict.doubleAnswers())
                .allSatisfy(found -> assertThat(found.before().mac())
                        .isNotEqualTo(found.intruder().mac()));
    }

    @Test
    void measuresTheOutageOfAHandoverByHand() throws Exception {
        Node first = network.nodes().get(0);
        Node second = network.nodes().get(1);
        Instant start = Instant.now();
        give(first);
        assertThat(probe.awaitAnswer(start, PATIENCE)).isPresent();
        Instant fault = Instant.now();
        take(first);
        await(() -> probe.silentRounds() >= 30);
        Instant given = Instant.now();
        give(second);
        assertThat(probe.awaitAnswer(given, PATIENCE)).isPresent();
        take(second);

        Instant end = probe.recording(start, Instant.now()).answers().getLast().sentAt();
        RecordingVerdict verdict = new RecordingVerdict(probe.recording(start, end));
        assertThat(verdict.doubleAnswers()).isEmpty();
        assertThat(verdict.unansweredRounds()).hasSizeGreaterThanOrEqualTo(30);
        assertThat(verdict.longestOutageSince(fault).from()).isBefore(given);
        assertThat(verdict.longestOutageSince(fault).to()).isAfter(given);
        assertThat(verdict.holdings())
                .extracting(RecordingVerdict.Holding::mac)
                .containsExactly(first.mac(), second.mac());
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Cluster.await(PATIENCE, condition)).isTrue();
    }
}
