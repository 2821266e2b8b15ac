package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.app.HttpApplication.Manner;
import dev.quorumvip.e2e.consul.Electors;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.PublishedService;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.ServedRequests;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With {@code --bind}: whatever happens, no two machines answer for the VIP. */
@SuppressWarnings("NullAway.Init") // the fields are set before each test
@Tag("long")
@Tag("smoke")
class ElectBindIT extends ElectFixture {

    /** Twice as long as a session lives, and longer than any wait between attempts. */
    static final Duration OUTAGE_OF_CONSUL = Duration.ofSeconds(25);

    private WireProbe probe;
    private Instant testStart;

    /** Whether both electors have recovered from the last fault. Either of them may lead. */
    private boolean recovered;

    @Override
    void begin() throws Exception {
        probe = WireProbe.start(network, VIP);
    }

    @Override
    void end() {
        if (probe != null) {
            probe.close();
        }
    }

    @Override
    boolean keepsElectors() {
        return recovered;
    }

    @BeforeEach
    void noteStart() {
        testStart = Instant.now();
    }

    /** Starts new electors, and waits until the first machine answers. */
    private void startElectors(String... options) {
        recovered = false;
        electors.stopAll();
        startBoth(Stream.concat(Stream.of("--bind"), Stream.of(options)).toArray(String[]::new));
        awaitServedBy(first());
    }

    @AfterEach
    void neverTwo() {
        assertThat(verdict().doubleAnswers())
                .as("answers of two nodes for one VIP")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "SEVER"})
    void theVipMoves(Fault fault) throws Exception {
        moves(fault);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "SEVER"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("thorough")
    void theVipMovesAfterAnyOtherFault(Fault fault) throws Exception {
        moves(fault);
    }

    @Test
    @Tag("thorough")
    void aKilledLeadersContainerServesNothingAfterItsSuccessor() throws Exception {
        startElectors(SHORT_LIVENESS);
        Node former = awaitOneHolder();
        try (PublishedService service = PublishedService.watch(network, VIP)) {
            ServedRequests served = service.served();
            awaitTrue("the leader's container serves", () -> serves(served, former, Instant.EPOCH));
            Fault.KILL.inject(electors, former);
            awaitServedBy(other(former));
            awaitTrue("the kernel removes the address", () -> !shows(former));
            Instant off = Instant.now();
            awaitTrue("its successor serves for a second", () -> serves(served, other(former), off.plusSeconds(1)));
            Instant first = served.since(Instant.EPOCH).stream()
                    .filter(request -> request.server().equals(other(former).name()))
                    .findFirst()
                    .orElseThrow()
                    .servedAt();
            assertThat(serves(served, former, first)).isFalse();
        }
        Fault.KILL.mend(electors, former);
        haveConsulFind(former);
    }

    private static boolean serves(ServedRequests served, Node node, Instant since) {
        return served.since(since).stream().anyMatch(request -> request.server().equals(node.name()));
    }

    /** Goes on with the electors of the last fault: starting two takes longer than the test. */
    private void moves(Fault fault) throws Exception {
        if (!recovered) {
            startElectors(SHORT_LIVENESS);
        }
        recovered = false;
        Node holder = awaitOneHolder();
        Instant at = Instant.now();
        fault.inject(electors, holder);
        try {
            awaitServedBy(other(holder));
            ElectIT.report(
                    "--bind, " + fault.words() + ", outage "
                            + verdict().longestOutageSince(at).duration().toMillis() + " ms",
                    at);
        } finally {
            fault.mend(electors, holder);
        }
        haveConsulFind(holder);
        awaitOneHolder();
        recovered = true;
    }

    /** Waits until one machine leads and answers, and the other one could take over. Returns the leader. */
    private Node awaitOneHolder() {
        awaitTrue("both have a session", () -> consul.sessionsSeenBy(first()) == 2);
        awaitTrue("one leads, and all agree", this::allAgree);
        awaitTrue(
                "the leader answers, and nobody else",
                probe.answersFromNowOn(
                        mac -> network.nodeOf(mac).filter(this::leads).isPresent()));
        return leads(first()) ? first() : other(first());
    }

    @Test
    @Tag("thorough")
    void itMovesWithoutALivenessCheck() {
        startElectors("--liveness-ttl-");
        Instant at = Instant.now();
        electors.kill(first());
        awaitServedBy(other(first()));
        ElectIT.report(
                "--bind, kill -9, defaults, outage "
                        + verdict().longestOutageSince(at).duration().toMillis() + " ms",
                at);
    }

    @Test
    void aFailingCheckMovesIt() {
        startElectors();
        Instant at = Instant.now();
        application(first()).answers(Manner.status(503));
        awaitServedBy(other(first()));
        ElectIT.report(
                "--bind, check 503, outage "
                        + verdict().longestOutageSince(at).duration().toMillis() + " ms",
                at);
    }

    @Test
    @Tag("thorough")
    void itIsServedAgainWhenConsulHasAnotherLeader() {
        startElectors();
        Instant at = Instant.now();
        killConsulsLeader();
        awaitServedBy(first());
        ElectIT.report(
                "--bind, Consul's leader killed, outage "
                        + verdict().longestOutageSince(at).duration().toMillis() + " ms",
                at);
        assertThat(electors.count(other(first()), "LOCK ACQUIRED")).isZero();
        consul.restore();
    }

    /** That takes the lock off with no lock delay at all. */
    @Test
    @Tag("thorough")
    void aKeyThatIsDeletedByHandIsHeldByOneAgain() {
        startElectors();
        for (int i = 0; i < 2; i++) {
            Instant at = Instant.now();
            assertThat(consul.cli(first(), "kv", "delete", Electors.KEY).exitCode())
                    .isZero();
            awaitTrue(
                    "somebody answers again",
                    () -> probe.recording(at.plusSeconds(1), Instant.now()).answers().stream()
                            .anyMatch(answer -> answer.sentAt().isAfter(at.plusSeconds(1))));
        }
    }

    /** It does when it is stopped, with the prefix of its configuration, and it would go on answering. */
    @Test
    @Tag("thorough")
    void whatVipManagerLeavesOnAMachineIsTakenOff() throws Exception {
        startElectors();
        Node next = other(first());
        electors.terminate(next);
        assertThat(electors.awaitEnd(next, PATIENCE)).isPresent();
        next.namespace().ip("address", "add", VIP + "/24", "dev", Node.INTERFACE);
        electors.restart(next);
        awaitTrue("the address is gone when the elector starts", () -> !shows(next));
        awaitLogged(next, "another node leads");
        next.namespace().ip("address", "add", VIP + "/24", "dev", Node.INTERFACE);
        awaitTrue("it is gone when it comes later", () -> !shows(next));
        // Until then two answered, and no elector had a part in that.
        testStart = Instant.now();
        assertThat(probe.awaitAnswer(testStart, PATIENCE).map(Answer::mac)).contains(first().mac());
    }

    private static boolean shows(Node node) {
        return node.namespace().ip("-oneline", "address", "show", "to", VIP).contains(VIP);
    }

    /** Nobody holds what nobody can prove; and everybody goes on by himself when Consul is back. */
    @Test
    void nobodyHasItWhileConsulIsGone() throws Exception {
        startElectors();
        consul.servers().forEach(consul::kill);
        Instant gone = Instant.now();
        awaitTrue("the leader knows that it leads no more", () -> !leads(first()));
        ElectIT.report("--bind, all servers killed, LOCK LOST", gone);
        long led = electors.count(first(), "LOCK ACQUIRED");
        assertThat(probe.awaitAnswer(Instant.now().plusMillis(50), OUTAGE_OF_CONSUL))
                .as("an answer for the VIP")
                .isEmpty();
        for (Node node : machines()) {
            assertThat(electors.runs(node)).as(node + " runs").isTrue();
        }
        assertThat(electors.count(first(), "LOCK ACQUIRED")).isEqualTo(led);
        assertThat(electors.count(other(first()), "LOCK ACQUIRED")).isZero();

        Instant back = Instant.now();
        consul.servers().forEach(consul::start);
        Optional<Answer> served = probe.awaitAnswer(back, PATIENCE);
        assertThat(served).as("the VIP is served again").isPresent();
        ElectIT.report("--bind, all servers started again, served", back);
        consul.restore();
    }

    private RecordingVerdict verdict() {
        return new RecordingVerdict(probe.recording(testStart, Instant.now()));
    }

    private void awaitServedBy(Node node) {
        awaitTrue(node + " answers for the VIP", probe.answersFromNowOn(node.mac()::equals));
    }
}
