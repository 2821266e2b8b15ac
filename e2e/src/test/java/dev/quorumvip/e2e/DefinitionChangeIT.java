package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A definition that is changed or deleted while a node holds the VIP: never two answers, and none for what is gone. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class DefinitionChangeIT extends SharedClusterFixture {
    private static final String OTHER = "10.77.0.52";
    private static final String DEFAULT = "/v1/vips/default";
    private static final Duration CHANGED = Duration.ofSeconds(3);

    /** What is off the wire when a request is answered is not seen by a question that is sent after it. */
    private static final Duration ASKING = Duration.ofMillis(1);

    private WireProbe other;

    @Override
    void serve() throws Exception {
        other = WireProbe.start(network, OTHER);
        super.serve();
    }

    @Override
    void unform() {
        other.close();
    }

    /** The last change of the test before may still be on its way. */
    @BeforeEach
    void beginAtRest() {
        awaitAtRest("default");
    }

    @AfterEach
    void neverTwoOfTheOtherEither() {
        RecordingVerdict verdict = new RecordingVerdict(other.recording(testStart, Instant.now()));
        assertThat(verdict.doubleAnswers())
                .as("answers of two nodes for " + OTHER)
                .isEmpty();
    }

    private void set(String more, String... addresses) {
        assertThat(define("{\"addresses\":[\"" + String.join("/24\",\"", addresses) + "/24\"]" + more + "}")
                        .status())
                .isEqualTo(202);
    }

    @Test
    void anotherAddressIsAnsweredOnceTheFormerIsNot() {
        Instant at = Instant.now();
        awaitServed(at);
        set("", OTHER);
        awaitTrue("the other address answers", other.answersFromNowOn(any -> true));
        awaitSilence();
        Instant last = answersSince(probe, at).getLast().sentAt();
        Instant first = answersSince(other, at).getFirst().sentAt();
        assertThat(last).as("the last answer for the former address").isBefore(first);
        assertThat(nodes()).noneMatch(node -> hasAddress(node, VIP));

        set("", VIP);
        awaitServed(Instant.now());
        awaitSilence(other);
        assertThat(nodes()).noneMatch(node -> hasAddress(node, OTHER));
    }

    @Test
    @Tag("thorough")
    void anAddressMoreOrLessLeavesAllOnOneNode() {
        Instant at = Instant.now();
        set("", VIP, OTHER);
        awaitTrue("the other answers too", other.answersFromNowOn(any -> true));
        awaitTrue("the first still answers", probe.answersFromNowOn(any -> true));
        Node holder = holder();
        assertThat(other.answering(CHANGED)).contains(holder.mac());
        assertUninterrupted(holder, at);

        Instant less = Instant.now();
        set("", VIP);
        awaitSilence(other);
        awaitServed(Instant.now());
        assertUninterrupted(holder, less);
        assertThat(nodes()).noneMatch(node -> hasAddress(node, OTHER));
    }

    @Test
    void whatDoesNotConcernTheInterfaceIsChangedUnderTheHolder() throws Exception {
        Node holder = holder();
        long before = shown().path("transitions").asLong();
        Instant at = Instant.now();
        set(
                ",\"lockDelay\":\"2s\",\"priorities\":{\"n1\":150,\"n2\":140,\"n3\":130},\"onQuorumLoss\":\"release\"",
                VIP);
        Thread.sleep(500);
        awaitAtRest("default");
        Instant until = Instant.now();
        awaitServed(until.plus(WireProbe.ECHO_PATIENCE));
        RecordingVerdict verdict = new RecordingVerdict(probe.recording(at, until));
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(holder.mac());
        assertThat(verdict.lostEchoes()).isZero();
        assertThat(shown().path("transitions").asLong()).isEqualTo(before);
        set("", VIP);
    }

    /** Only the second node has a spare interface, which leads nowhere. */
    @Test
    @Tag("thorough")
    void anotherInterfaceTakesItOffTheFormer() {
        Node node = node(2);
        node.namespace().ip("link", "add", "spare0", "type", "veth", "peer", "name", "nowhere");
        node.namespace().ip("link", "set", "nowhere", "up");
        node.namespace().ip("link", "set", "spare0", "up");
        try {
            node.namespace().sysctl("net.ipv4.conf.all.arp_ignore=1");
            set(",\"interface\":\"spare*\"", VIP);
            awaitTrue("it is on the spare interface", () -> on(node, "spare0"));
            awaitSilence();
            assertThat(nodes()).noneMatch(each -> on(each, Node.INTERFACE));

            set(",\"interfaceBySubnet\":true", VIP);
            awaitServed(Instant.now());
            assertThat(on(node, "spare0")).isFalse();
            set("", VIP);
            awaitServed(Instant.now());
        } finally {
            node.namespace().ip("link", "delete", "spare0");
        }
    }

    @Test
    @Tag("thorough")
    void anotherSelectionOfNodesMovesIt() {
        Node holder = holder();
        Node to = allBut(holder).getFirst();
        set(",\"priorities\":{\"" + to + "\":200},\"preemption\":{\"mode\":\"always\"}", VIP);
        assertThat(awaitMovedFrom(holder)).isEqualTo(to);
        assertCameTo(to, "PREEMPTED");
        set("", VIP);
    }

    /** Asked again and again, an agent says so no sooner than it is true on the wire. */
    @Test
    void isOffTheWireBeforeItIsReportedDeleted() throws Exception {
        try (WireProbe fine = WireProbe.startAsking(network, VIP, ASKING)) {
            for (Node asked : nodes()) {
                awaitTrue("it answers", fine.answersFromNowOn(any -> true));
                awaitAtRest("default");
                assertThat(rest(asked).request("DELETE", DEFAULT, "").status()).isEqualTo(202);
                while (rest(asked).get(DEFAULT).status() != 404) {
                    Thread.sleep(1);
                }
                assertNoAnswerAfter(Instant.now(), fine);
                set("", VIP);
            }
            awaitTrue("it answers", fine.answersFromNowOn(any -> true));
            awaitAtRest("default");
            Programs.Outcome deleted = cluster.cli(node(2), "vip", "delete", "default");
            assertThat(deleted.exitCode()).as(deleted.output()).isZero();
            assertNoAnswerAfter(Instant.now(), fine);
            set("", VIP);
            awaitServed(Instant.now());
        }
    }

    private static void assertNoAnswerAfter(Instant reported, WireProbe probe) throws InterruptedException {
        Thread.sleep(300);
        assertThat(answersSince(probe, reported))
                .as("answers after it was reported deleted")
                .isEmpty();
    }

    /** A holder that stands still has it until its lease is over, and so long it is not deleted. */
    @Test
    @Tag("thorough")
    void isNotReportedDeletedWhileAHolderThatStandsStillHasIt() throws Exception {
        Node holder = holder();
        awaitTrue(
                "leadership leaves the holder " + holder,
                () -> nodes().stream()
                        .allMatch(node -> leaderSeenBy(node)
                                .filter(leader -> !leader.equals(holder))
                                .isPresent()));
        Node one = allBut(holder).getFirst();
        cluster.pause(holder);
        assertThat(rest(one).request("DELETE", DEFAULT, "").status()).isEqualTo(202);
        awaitTrue("it is gone", () -> rest(one).get(DEFAULT).status() == 404);
        assertNoAnswerAfter(Instant.now(), probe);
        cluster.resume(holder);
        awaitAllReady();
        assertThat(nodes()).noneMatch(this::hasAddress);
        set("", VIP);
        awaitServed(Instant.now());
    }

    /** Whoever has it keeps it, and nobody else gets it. */
    @Test
    @Tag("thorough")
    void aPausedOneStaysAndIsGivenToNobodyUntilItIsUnpaused() throws Exception {
        Node holder = holder();
        set(",\"paused\":true", VIP);
        Programs.Outcome drained = cluster.cli(node(1), "node", "drain", holder.name());
        assertThat(drained.exitCode()).as(drained.output()).isZero();
        Thread.sleep(1_000);
        assertThat(holder()).as("it stays").isEqualTo(holder);
        assertThat(cluster.cli(node(1), "node", "undrain", holder.name()).exitCode())
                .isZero();

        cluster.kill(holder);
        awaitSilence();
        assertNobodyAnswersFor(Duration.ofSeconds(2));
        Node one = allBut(holder).getFirst();
        awaitTrue(
                "it is nobody's",
                () -> rest(one).get(DEFAULT).json().path("state").asText().equals("UNASSIGNED"));
        cluster.restart(holder);
        awaitAllReady();
        awaitDefined("{\"address\":\"" + CIDR + "\"}");
        awaitServed(Instant.now());
    }

    private static List<Answer> answersSince(WireProbe probe, Instant since) {
        return probe.recording(since, Instant.now()).answers();
    }

    private static boolean on(Node node, String interfaceName) {
        return node.namespace()
                .ip("-oneline", "address", "show", "dev", interfaceName, "to", VIP)
                .contains(VIP);
    }
}
