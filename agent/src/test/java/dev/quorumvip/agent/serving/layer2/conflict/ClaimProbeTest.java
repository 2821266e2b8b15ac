package dev.quorumvip.agent.serving.layer2.conflict;

import static dev.quorumvip.agent.serving.layer2.conflict.Segment.ELSEWHERE;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.KNOWN;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.MEMBER;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.OTHER_STRANGER;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.OWN;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.STRANGER;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.VIP;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.VIP6;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.conflict.ClaimProbe.Result;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimProbeTest {
    private static final long MILLI = 1_000_000;

    /** Adds nothing to any wait. */
    private static final RandomGenerator PUNCTUAL = () -> 0;

    private static final long START = 5_000;

    private final ClaimProbe probe = new ClaimProbe(List.of(VIP, VIP6), true, PUNCTUAL, START);

    @Test
    void asksForEachAddressThreeTimesAndThenItIsClear() {
        for (long at : new long[] {START, START + 100 * MILLI, START + 200 * MILLI}) {
            assertThat(probe.nextTickNanos()).hasValue(at);
            assertThat(tick(probe, at - 1)).as("not before it is due").isEmpty();
            assertThat(tick(probe, at)).containsExactly(VIP, VIP6);
            assertThat(tick(probe, at)).isEmpty();
        }
        assertThat(tick(probe, START + 299 * MILLI)).isEmpty();
        assertThat(probe.result()).as("the last answer may still come").isEmpty();
        assertThat(tick(probe, START + 300 * MILLI)).isEmpty();
        assertThat(probe.result()).contains(new Result.Clear());
        assertThat(probe.nextTickNanos()).isEmpty();
    }

    static Stream<NeighbourMessage> conflicting() {
        return Stream.of(
                Segment.answer(VIP, STRANGER),
                Segment.announcement(VIP, STRANGER),
                Segment.use(VIP, STRANGER),
                Segment.probe(VIP, STRANGER),
                Segment.answer(VIP6, STRANGER),
                Segment.announcement(VIP6, STRANGER),
                Segment.probe(VIP6, STRANGER));
    }

    @ParameterizedTest
    @MethodSource("conflicting")
    void endsWithTheStrangersMacAsSoonAsOneIsHeard(NeighbourMessage message) {
        tick(probe, START);
        probe.heard(message, KNOWN);
        assertThat(probe.result()).contains(new Result.Conflict(message.address(), STRANGER));
        assertThat(probe.nextTickNanos()).isEmpty();
        assertThat(tick(probe, START + 100 * MILLI)).as("asks no more").isEmpty();
        probe.heard(Segment.answer(VIP, OTHER_STRANGER), KNOWN);
        assertThat(tick(probe, START + 1_000 * MILLI)).isEmpty();
        assertThat(probe.result()).contains(new Result.Conflict(message.address(), STRANGER));
    }

    @Test
    void hearsAStrangerBeforeTheFirstQuestionToo() {
        probe.heard(Segment.announcement(VIP, STRANGER), KNOWN);
        assertThat(tick(probe, START)).isEmpty();
        assertThat(probe.result()).contains(new Result.Conflict(VIP, STRANGER));
    }

    @Test
    void aMemberThatHasItIsAConflictAsWell() {
        tick(probe, START);
        probe.heard(Segment.answer(VIP, MEMBER), KNOWN);
        assertThat(probe.result()).contains(new Result.Conflict(VIP, MEMBER));
    }

    @Test
    void membersThatHaveItAreNoneWhereAllMayHaveItForThemselves() {
        ClaimProbe tolerant = new ClaimProbe(List.of(VIP), false, PUNCTUAL, START);
        for (long at = START; at <= START + 300 * MILLI; at += 100 * MILLI) {
            tick(tolerant, at);
            tolerant.heard(Segment.answer(VIP, MEMBER), KNOWN);
        }
        assertThat(tolerant.result()).contains(new Result.Clear());
    }

    static Stream<NeighbourMessage> harmless() {
        return Stream.of(
                Segment.probe(VIP, MEMBER), // a witness asks
                Segment.probe(VIP, OWN), // this node's own frame came back
                Segment.answer(VIP, OWN),
                new NeighbourClaim(ELSEWHERE, STRANGER, NeighbourClaim.Kind.USE), // a client asks
                Segment.answer(ELSEWHERE, STRANGER),
                Segment.probe(ELSEWHERE, STRANGER));
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void takesNobodyElseForAStranger(NeighbourMessage message) {
        for (long at = START; at <= START + 300 * MILLI; at += 100 * MILLI) {
            tick(probe, at);
            probe.heard(message, KNOWN);
        }
        assertThat(probe.result()).contains(new Result.Clear());
    }

    /** The answers may be there, and not looked at yet. */
    @Test
    void asksOnceMoreWhenTheProcessWasHeldUp() {
        tick(probe, START);
        tick(probe, START + 100 * MILLI);
        tick(probe, START + 200 * MILLI);
        long late = START + 401 * MILLI;
        assertThat(tick(probe, late)).containsExactly(VIP, VIP6);
        assertThat(probe.result()).isEmpty();
        assertThat(tick(probe, late + 100 * MILLI)).isEmpty();
        assertThat(probe.result()).contains(new Result.Clear());
    }

    @Test
    void comesToAnEndHoweverLateItAlwaysIs() {
        int asked = 0;
        for (long at = START; probe.result().isEmpty(); at += 1_000 * MILLI) {
            asked += tick(probe, at).isEmpty() ? 0 : 1;
            assertThat(asked).isLessThanOrEqualTo(6);
        }
        assertThat(probe.result()).contains(new Result.Clear());
        assertThat(asked).isEqualTo(6);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void waitsAreLongerByChanceAndNeverShorter(long seed) {
        ClaimProbe jittery = new ClaimProbe(List.of(VIP), true, new Random(seed), START);
        List<Long> waits = new ArrayList<>();
        long last = START;
        assertThat(jittery.nextTickNanos().orElseThrow()).isBetween(START, START + 20 * MILLI);
        while (jittery.result().isEmpty()) {
            long at = jittery.nextTickNanos().orElseThrow();
            waits.add(at - last);
            tick(jittery, at);
            last = at;
        }
        waits.removeFirst();
        assertThat(waits).allSatisfy(wait -> assertThat(wait).isBetween(100 * MILLI, 120 * MILLI));
        assertThat(waits).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void goesOnWhenTheClockWrapsAround() {
        long due = Long.MAX_VALUE - 50 * MILLI;
        ClaimProbe late = new ClaimProbe(List.of(VIP), true, PUNCTUAL, due);
        for (int i = 0; i < 3; i++) {
            List<InetAddress> asked = tick(late, due);
            assertThat(asked).containsExactly(VIP);
            due += 100 * MILLI;
        }
        tick(late, due);
        assertThat(late.result()).contains(new Result.Clear());
    }

    @Test
    void isNotClearBeforeAllProbesWereSent() {
        ClaimProbe limited = new ClaimProbe(List.of(VIP, VIP6), true, new SplittableRandom(1), START);
        List<InetAddress> sent = new ArrayList<>();
        for (int tick = 1; limited.result().isEmpty(); tick++) {
            int allowed = tick / 5;
            limited.tick(limited.nextTickNanos().orElseThrow(), ip -> sent.size() < allowed && sent.add(ip));
        }
        assertThat(sent).containsExactly(VIP, VIP6, VIP, VIP6, VIP, VIP6);
    }

    private static List<InetAddress> tick(ClaimProbe probe, long now) {
        List<InetAddress> sent = new ArrayList<>();
        probe.tick(now, sent::add);
        return sent;
    }
}
