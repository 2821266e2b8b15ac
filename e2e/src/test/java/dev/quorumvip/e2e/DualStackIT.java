package dev.quorumvip.e2e;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.AddressWatch;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.Verdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A VIP with an IPv4 and an IPv6 address: whatever befalls its holder, both go to one other node. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class DualStackIT extends SharedClusterFixture {
    private static final String VIP6 = "fd00:77::50";
    private static final Duration FIRST_ANSWER = Duration.ofMillis(5);
    private static final Duration ASKING = Duration.ofMillis(1);
    private static final int HANDOVERS = 9;

    private WireProbe probe6;

    @Override
    void serve() throws Exception {
        probe6 = WireProbe.start(network, VIP6);
        assertThat(define("{\"addresses\":[\"" + CIDR + "\",\"" + VIP6 + "/64\"]}")
                        .status())
                .isEqualTo(202);
        awaitServed(Instant.now(), READY);
        awaitBothOn(holder(), READY);
    }

    @Override
    void unform() {
        probe6.close();
    }

    @AfterEach
    void neverTwoOfTheOtherEither() {
        Verdict verdict = new Verdict(probe6.recording(testStart, Instant.now()));
        assertThat(verdict.doubleAnswers())
                .as("answers of two nodes for " + VIP6)
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "SEVER"})
    void bothGoToOneNode(Fault fault) {
        goTogether(fault);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "SEVER"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("thorough")
    void bothGoToOneNodeAfterAnyOtherFault(Fault fault) {
        goTogether(fault);
    }

    private void goTogether(Fault fault) {
        Node holder = holder();
        Instant at = Instant.now();
        fault.inject(cluster, holder);
        Node successor = awaitMovedFrom(holder, SERVED_AGAIN);
        awaitBothOn(successor, SERVED_AGAIN);
        assertThat(outageSince(at).duration()).as("outage of " + VIP).isLessThanOrEqualTo(SERVED_AGAIN);
        assertThat(outageSince(at, probe6).duration()).as("outage of " + VIP6).isLessThanOrEqualTo(SERVED_AGAIN);
        fault.mend(cluster, holder);
        awaitAllReady();
        awaitBothOn(successor, SERVED_AGAIN);
        assertThat(hasAddress(holder, VIP) || hasAddress(holder, VIP6))
                .as("an address is still on " + holder)
                .isFalse();
    }

    /**
     * With duplicate address detection an IPv6 address would not answer for a second. One handover is enough to show that: any may
     * be late on a busy machine.
     */
    @Test
    void aNewHolderAnswersForBothWithinFiveMillisecondsOfBinding(TestReporter reporter) throws Exception {
        Map<Node, AddressWatch> watches = new LinkedHashMap<>();
        List<Duration> late = new ArrayList<>();
        List<Duration> late6 = new ArrayList<>();
        try (WireProbe fine = WireProbe.startAsking(network, VIP, ASKING);
                WireProbe fine6 = WireProbe.startAsking(network, VIP6, ASKING)) {
            for (Node node : nodes()) {
                watches.put(node, AddressWatch.start(node.namespace()));
            }
            for (int handover = 0; handover < HANDOVERS && !(isSoon(late) && isSoon(late6)); handover++) {
                Node holder = holder();
                Node to = allBut(holder).get(handover % 2);
                Instant at = Instant.now();
                move("default", to);
                awaitBothOn(to, SERVED_AGAIN);
                AddressWatch watch = requireNonNull(watches.get(to));
                late.add(Duration.between(awaitAdded(watch, VIP, at), awaitFirstAnswer(fine, at, to)));
                late6.add(Duration.between(awaitAdded(watch, VIP6, at), awaitFirstAnswer(fine6, at, to)));
            }
        } finally {
            for (AddressWatch watch : watches.values()) {
                watch.close();
            }
        }
        reporter.publishEntry(Map.of("ipv4", late.toString(), "ipv6", late6.toString()));
        assertThat(isSoon(late)).as("IPv4: %s", late).isTrue();
        assertThat(isSoon(late6)).as("IPv6: %s", late6).isTrue();
    }

    /** An answer may be here before the word that the address is there. */
    private Instant awaitAdded(AddressWatch watch, String address, Instant since) {
        awaitTrue(
                address + " is seen to come",
                SERVED_AGAIN,
                () -> watch.added(address, since).isPresent());
        return watch.added(address, since).orElseThrow();
    }

    /** The other probes may have had an answer before this one has. */
    private Instant awaitFirstAnswer(WireProbe fine, Instant since, Node node) {
        awaitTrue(
                "an answer of " + node,
                SERVED_AGAIN,
                () -> firstAnswer(fine, since, node).isPresent());
        return firstAnswer(fine, since, node).orElseThrow();
    }

    private static Optional<Instant> firstAnswer(WireProbe probe, Instant since, Node node) {
        return probe.recording(since, Instant.now()).answers().stream()
                .filter(answer -> answer.mac().equals(node.mac()))
                .map(Answer::answeredAt)
                .findFirst();
    }

    private static boolean isSoon(List<Duration> each) {
        return each.stream().anyMatch(late -> late.compareTo(FIRST_ANSWER) <= 0);
    }

    private void awaitBothOn(Node node, Duration limit) {
        BooleanSupplier first = probe.answersFromNowOn(node.mac()::equals);
        BooleanSupplier second = probe6.answersFromNowOn(node.mac()::equals);
        awaitTrue("both addresses are on " + node, limit, () -> first.getAsBoolean() && second.getAsBoolean());
    }
}
