package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.SeenAnnouncement;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A VIP with an IPv4 and an IPv6 address: whatever befalls its holder, both go to one other node. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
@Tag("smoke")
class DualStackIT extends SharedClusterFixture {
    private static final String VIP6 = "fd00:77::50";

    private WireProbe probe6;

    @Override
    void serve() throws Exception {
        probe6 = WireProbe.start(network, VIP6);
        assertThat(define("{\"addresses\":[\"" + CIDR + "\",\"" + VIP6 + "/64\"]}")
                        .status())
                .isEqualTo(202);
        awaitServed(Instant.now());
        awaitBothOn(holder());
    }

    @Override
    void unform() {
        probe6.close();
    }

    @AfterEach
    void neverTwoOfTheOtherEither() {
        RecordingVerdict verdict = new RecordingVerdict(probe6.recording(testStart, Instant.now()));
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
        fault.inject(cluster, holder);
        Node successor = awaitMovedFrom(holder);
        awaitBothOn(successor);
        fault.mend(cluster, holder);
        awaitAllReady();
        awaitBothOn(successor);
        assertThat(holder()).as("the mended node takes nothing away").isEqualTo(successor);
        assertThat(hasAddress(holder, VIP) || hasAddress(holder, VIP6))
                .as("an address is still on " + holder)
                .isFalse();
    }

    /** With duplicate address detection, an IPv6 address would not answer for a second. */
    @Test
    void aNewHolderSkipsDuplicateAddressDetectionAndAnnouncesTheIpv6Address() {
        Node to = allBut(holder()).getFirst();
        Instant at = Instant.now();

        move("default", to);

        awaitBothOn(to);
        assertThat(to.namespace().ip("-oneline", "address", "show", "to", VIP6)).contains("nodad");
        awaitTrue("a burst of five", () -> announcements(at, to).size() >= 5);
        assertThat(announcements(at, to))
                .extracting(SeenAnnouncement::form)
                .containsOnly(SeenAnnouncement.Form.ADVERTISEMENT);
    }

    private List<SeenAnnouncement> announcements(Instant since, Node node) {
        return probe6.recording(since, Instant.now()).announcements().stream()
                .filter(seen -> seen.mac().equals(node.mac()))
                .toList();
    }

    private void awaitBothOn(Node node) {
        BooleanSupplier first = probe.answersFromNowOn(node.mac()::equals);
        BooleanSupplier second = probe6.answersFromNowOn(node.mac()::equals);
        awaitTrue("both addresses are on " + node, () -> first.getAsBoolean() && second.getAsBoolean());
    }
}
