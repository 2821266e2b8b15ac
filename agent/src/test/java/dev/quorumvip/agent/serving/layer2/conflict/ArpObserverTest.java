package dev.quorumvip.agent.serving.layer2.conflict;

import static dev.quorumvip.agent.serving.layer2.conflict.Segment.ELSEWHERE;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.MEMBER;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.STRANGER;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.VIP;
import static dev.quorumvip.agent.serving.layer2.conflict.Segment.VIP6;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.conflict.Sighting.Verdict;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ArpObserverTest {
    private static final long T0 = 9_000_000_000L;
    private static final long MILLI = 1_000_000;
    private static final long INTERVAL = 5_000 * MILLI;
    private static final long WINDOW = 300 * MILLI;
    private static final MacAddress NEXT_HOLDER = MacAddress.parse("02:00:00:00:00:03");

    private final ArpObserver witness = new ArpObserver(T0, seen -> {});
    private long now = T0;

    @BeforeEach
    void watchOneThatAMemberHolds() {
        witness.watch(List.of(web(MEMBER)));
    }

    @Test
    void asksOnceEachIntervalAndTellsWhoAnswered() {
        assertThat(witness.tick(now)).contains(VIP);
        witness.heard(Segment.answer(VIP, MEMBER));
        assertThat(witness.tick(now + WINDOW - 1)).isEmpty();
        assertThat(sightings()).isEmpty();
        Sighting seen = sighting(Set.of(MEMBER), MEMBER, T0, T0);
        assertThat(witness.tick(now + WINDOW)).isEmpty();
        assertThat(seen.verdict()).isEqualTo(Verdict.HOLDER);
        assertThat(sightings()).containsExactly(seen);
        assertThat(witness.nextTickNanos()).hasValue(T0 + INTERVAL);
        assertThat(witness.tick(T0 + INTERVAL - 1)).isEmpty();
        assertThat(witness.tick(T0 + INTERVAL)).contains(VIP);
    }

    @Test
    void keepsSinceWhenTheSameOneAnswers() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(round(Segment.answer(VIP, MEMBER))).isEqualTo(sighting(Set.of(MEMBER), MEMBER, T0, T0 + INTERVAL));
    }

    @Test
    void beginsAnewWhenTheVipHasMoved() {
        round(Segment.answer(VIP, MEMBER));
        witness.watch(List.of(web(NEXT_HOLDER)));
        assertThat(round(Segment.answer(VIP, MEMBER)))
                .isEqualTo(sighting(Set.of(MEMBER), NEXT_HOLDER, T0 + INTERVAL, T0 + INTERVAL));
    }

    @Test
    void tellsThatNobodyAnswers() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(round()).isEqualTo(sighting(Set.of(), MEMBER, T0 + INTERVAL, T0 + INTERVAL));
        assertThat(only().verdict()).isEqualTo(Verdict.NOBODY);
    }

    @Test
    void tellsOfAStrangerThatAnswersInTheHoldersPlace() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(round(Segment.answer(VIP, STRANGER)))
                .isEqualTo(sighting(Set.of(STRANGER), MEMBER, T0 + INTERVAL, T0 + INTERVAL));
        assertThat(only().verdict()).isEqualTo(Verdict.ANOTHER);
    }

    @Test
    void tellsOfASecondAnswer() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(round(Segment.answer(VIP, MEMBER), Segment.answer(VIP, STRANGER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.SEVERAL);
        assertThat(only().macs()).containsExactlyInAnyOrder(MEMBER, STRANGER);
        assertThat(round(Segment.answer(VIP, MEMBER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.HOLDER);
    }

    @Test
    void isCalledAnotherWhileTheHolderIsNotKnown() {
        witness.watch(List.of(new ObservedAddress("web", VIP, Set.of())));
        assertThat(round(Segment.answer(VIP, MEMBER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.ANOTHER);
    }

    /** A new holder announces right after the old one, which let go, has answered. */
    @Test
    void anAnnouncementBesideAnAnswerIsNoSecondAnswer() {
        assertThat(round(Segment.answer(VIP, MEMBER), Segment.announcement(VIP, NEXT_HOLDER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.HOLDER);
    }

    /** An IPv6 probe from no address is answered to everybody. */
    @Test
    void announcementsCountWhereNobodyAnswersOtherwise() {
        witness.watch(List.of(new ObservedAddress("six", VIP6, Set.of(MEMBER))));
        assertThat(round(Segment.announcement(VIP6, MEMBER), Segment.announcement(VIP6, STRANGER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.SEVERAL);
    }

    @Test
    void ignoresOtherAddressesAndWhatComesTooLate() {
        assertThat(round(Segment.answer(ELSEWHERE, STRANGER)))
                .extracting(Sighting::macs)
                .isEqualTo(Set.of());
        witness.heard(Segment.answer(VIP, STRANGER));
        assertThat(round(Segment.answer(VIP, MEMBER)))
                .extracting(Sighting::macs)
                .isEqualTo(Set.of(MEMBER));
    }

    @Test
    void makesNothingOfAWindowInWhichTheVipMoved() {
        assertThat(witness.tick(now)).contains(VIP);
        witness.heard(Segment.answer(VIP, MEMBER));
        witness.watch(List.of(web(NEXT_HOLDER)));
        assertThat(witness.tick(now + WINDOW)).isEmpty();
        assertThat(sightings()).isEmpty();
        now += INTERVAL;
        assertThat(round(Segment.answer(VIP, NEXT_HOLDER)))
                .extracting(Sighting::verdict)
                .isEqualTo(Verdict.HOLDER);
    }

    /** Answers may have come that were not looked at yet. */
    @Test
    void makesNothingOfAWindowThatTheProcessWasHeldUpFor() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(witness.tick(now)).contains(VIP);
        long late = now + 2 * WINDOW + 1;
        assertThat(witness.tick(late)).isEmpty();
        assertThat(only().askedNanos()).as("as old as it is").isEqualTo(T0);
    }

    @Test
    void owesOneQuestionAfterAPauseAndNotAFlood() {
        long later = T0 + 100 * INTERVAL;
        assertThat(witness.tick(later)).contains(VIP);
        assertThat(witness.tick(later + 1)).isEmpty();
        assertThat(witness.nextTickNanos()).hasValue(later + WINDOW);
    }

    @Test
    void asksForManyAddressesInTurnLessThanOnceASecond() {
        witness.watch(IntStream.range(0, 50)
                .mapToObj(i -> new ObservedAddress("vip-" + i, address(i), Set.of(MEMBER)))
                .toList());
        for (int i = 0; i < 100; i++) {
            assertThat(witness.tick(now)).contains(address(i % 50));
            assertThat(witness.tick(now + 1_249 * MILLI)).isEmpty();
            now += 1_250 * MILLI;
        }
    }

    @Test
    void makesNothingOfARequestThatWasNotSent() {
        witness.watch(List.of(web(MEMBER), new ObservedAddress("web", VIP6, Set.of(MEMBER))));
        assertThat(witness.tick(T0)).contains(VIP);
        witness.notAsked(VIP);
        witness.tick(T0 + WINDOW);
        assertThat(sightings()).isEmpty();
        assertThat(witness.tick(T0 + INTERVAL)).contains(VIP);
    }

    @Test
    void spreadsAFewAddressesOverTheInterval() {
        witness.watch(List.of(web(MEMBER), new ObservedAddress("web", VIP6, Set.of(MEMBER))));
        assertThat(witness.tick(T0)).contains(VIP);
        witness.tick(T0 + WINDOW);
        assertThat(witness.nextTickNanos()).hasValue(T0 + INTERVAL / 2);
        assertThat(witness.tick(T0 + INTERVAL / 2)).contains(VIP6);
        witness.tick(T0 + INTERVAL / 2 + WINDOW);
        assertThat(witness.tick(T0 + INTERVAL)).contains(VIP);
        assertThat(sightings()).as("one for each address").hasSize(2);
    }

    @Test
    void doubtsASightingUntilOnlyTheHolderAnswersOrTheAddressIsNotWatched() {
        Sighting wrong = round(Segment.answer(VIP, NEXT_HOLDER));
        assertThat(witness.doubtful()).containsExactly(wrong);
        round(Segment.answer(VIP, MEMBER));
        assertThat(witness.doubtful()).isEmpty();
        Sighting two = round(Segment.answer(VIP, MEMBER), Segment.answer(VIP, NEXT_HOLDER));
        assertThat(witness.doubtful()).containsExactly(two);
        witness.watch(List.of());
        assertThat(witness.doubtful()).isEmpty();
    }

    @Test
    void forgetsWhatIsNotWatchedAnyMore() {
        round(Segment.answer(VIP, MEMBER));
        assertThat(witness.tick(now)).contains(VIP);
        witness.watch(List.of());
        assertThat(sightings()).isEmpty();
        assertThat(witness.tick(now + WINDOW)).isEmpty();
        assertThat(witness.nextTickNanos()).isEmpty();
        assertThat(witness.tick(now + INTERVAL)).isEmpty();
    }

    @Test
    void keepsCountOfManyMacsBounded() {
        witness.tick(now);
        for (int i = 0; i < 1_000; i++) {
            witness.heard(Segment.answer(VIP, new MacAddress(0x02_00_00_00_10_00L + i)));
        }
        witness.tick(now + WINDOW);
        assertThat(only().macs()).hasSize(8);
    }

    /** One question with its answers, to the end of its window; then the next is due. */
    private Sighting round(NeighbourClaim... answers) {
        assertThat(witness.tick(now)).isPresent();
        for (NeighbourClaim answer : answers) {
            witness.heard(answer);
        }
        assertThat(witness.tick(now + WINDOW)).isEmpty();
        now += INTERVAL;
        return only();
    }

    /** Of all addresses that these tests use. */
    private List<Sighting> sightings() {
        return Stream.<InetAddress>concat(
                        Stream.of(VIP, VIP6), IntStream.range(0, 1_000).mapToObj(ArpObserverTest::address))
                .distinct()
                .flatMap(address -> witness.sighting(address).stream())
                .toList();
    }

    private Sighting only() {
        return sightings().getFirst();
    }

    private static ObservedAddress web(MacAddress holder) {
        return new ObservedAddress("web", VIP, Set.of(holder));
    }

    private static Sighting sighting(Set<MacAddress> macs, MacAddress holder, long since, long asked) {
        return new Sighting("web", VIP, macs, Set.of(holder), since, asked);
    }

    private static InetAddress address(int number) {
        return InetAddress.ofLiteral("10.0." + number / 250 + "." + (1 + number % 250));
    }
}
