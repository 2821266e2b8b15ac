package dev.quorumvip.elect.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.KeyState;
import dev.quorumvip.elect.election.ElectionAction.Acquire;
import dev.quorumvip.elect.election.ElectionAction.End;
import dev.quorumvip.elect.election.ElectionAction.Extend;
import dev.quorumvip.elect.election.ElectionAction.Lead;
import dev.quorumvip.elect.election.ElectionAction.Open;
import dev.quorumvip.elect.election.ElectionAction.Prove;
import dev.quorumvip.elect.election.ElectionAction.Release;
import dev.quorumvip.elect.election.ElectionAction.ReleaseAndEnd;
import dev.quorumvip.elect.election.ElectionAction.Renew;
import dev.quorumvip.elect.election.ElectionAction.Resign;
import dev.quorumvip.elect.election.ElectionAction.Rewrite;
import dev.quorumvip.elect.election.ElectionAction.TellConflict;
import dev.quorumvip.elect.election.ElectionAction.TellHolder;
import dev.quorumvip.elect.election.ElectionAction.TellOpenFailed;
import dev.quorumvip.elect.election.ElectionAction.TellTrouble;
import dev.quorumvip.elect.election.ElectionAction.WakeAt;
import dev.quorumvip.elect.election.ElectionAction.Watch;
import dev.quorumvip.elect.election.ElectionEvent.Able;
import dev.quorumvip.elect.election.ElectionEvent.AcquireAnswered;
import dev.quorumvip.elect.election.ElectionEvent.AcquireFailed;
import dev.quorumvip.elect.election.ElectionEvent.AgentChanged;
import dev.quorumvip.elect.election.ElectionEvent.CannotHold;
import dev.quorumvip.elect.election.ElectionEvent.OpenFailed;
import dev.quorumvip.elect.election.ElectionEvent.Opened;
import dev.quorumvip.elect.election.ElectionEvent.ProofFailed;
import dev.quorumvip.elect.election.ElectionEvent.Proven;
import dev.quorumvip.elect.election.ElectionEvent.RenewFailed;
import dev.quorumvip.elect.election.ElectionEvent.Renewed;
import dev.quorumvip.elect.election.ElectionEvent.Rewritten;
import dev.quorumvip.elect.election.ElectionEvent.SessionGone;
import dev.quorumvip.elect.election.ElectionEvent.Stop;
import dev.quorumvip.elect.election.ElectionEvent.Tick;
import dev.quorumvip.elect.election.ElectionEvent.WatchFailed;
import dev.quorumvip.elect.election.ElectionEvent.Watched;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ElectionMachineTest {
    private static final String MINE = "my-session";
    private static final String OTHERS = "another-session";
    private final ConsulException silence = new ConsulException(ConsulTrouble.UNREACHABLE, "no answer");
    private final ConsulException limited = new ConsulException(ConsulTrouble.LIMITED, "too many");
    private static final ElectionRules KEY_ONLY = ElectionRules.keyOnly("me", Duration.ofSeconds(10));
    private static final ElectionRules HOLDING_VIP = ElectionRules.holdingVip(
            "me", Duration.ofSeconds(10), Duration.ofMillis(999), Duration.ofMillis(499), Duration.ofSeconds(1));

    /** Close to the highest number, so that the clock overflows in most tests. */
    private final long origin = Long.MAX_VALUE - millis(3_000);

    private ElectionMachine machine = new ElectionMachine(KEY_ONLY, new Random(1), origin);
    private boolean leads;
    private List<ElectionAction> last = List.of();

    @Test
    void createsASessionFirst() {
        assertThat(at(0, new Tick())).containsExactly(new Open());
        assertThat(at(1_000, new Tick())).as("one at a time").isEmpty();
    }

    @Test
    void waitsLongerAfterEachFailureToCreateASession() {
        at(0, new Tick());
        List<Long> waits = new ArrayList<>();
        long now = 0;
        for (int i = 0; i < 12; i++) {
            List<ElectionAction> actions = at(now, new OpenFailed(silence));
            long wait = only(actions, TellOpenFailed.class).retryNanos() / millis(1);
            waits.add(wait);
            assertThat(at(now + wait - 1, new Tick())).doesNotContain(new Open());
            now += wait + 1;
            assertThat(at(now, new Tick())).contains(new Open());
        }
        assertThat(waits.getFirst()).isBetween(125L, 250L);
        assertThat(waits).allMatch(wait -> wait <= 5_000).anyMatch(wait -> wait > 2_500);
        assertThat(waits.subList(6, 12)).as("no two machines at the same times").doesNotHaveDuplicates();
    }

    @Test
    void watchesTheKeyAndTakesAFreeLock() {
        assertThat(opened()).contains(new Watch(MINE, 0));
        assertThat(seen(10, absent(5))).contains(new Acquire(MINE));
        assertThat(at(12, new AcquireAnswered(MINE, at(11), true))).contains(new Lead(MINE, at(11)));
        assertThat(leads).isTrue();
    }

    @Test
    void waitsForTheNextChangeFromTheIndexItHasSeen() {
        opened();
        seen(10, held(7, OTHERS, "you"));
        assertThat(at(31, new Tick())).contains(new Watch(MINE, 7));
    }

    @Test
    void watchesFromTheStartIfTheIndexHasGoneBack() {
        opened();
        seen(10, held(7, OTHERS, "you"));
        at(31, new Tick());
        seen(40, held(3, OTHERS, "you"));
        assertThat(at(100, new Tick())).contains(new Watch(MINE, 0));
    }

    @Test
    void doesNotTryToTakeALockThatAnotherNodeHas() {
        opened();
        assertThat(seen(10, held(7, OTHERS, "you"))).noneMatch(Acquire.class::isInstance);
        assertThat(leads).isFalse();
    }

    @Test
    void leavesAKeyAloneThatIsNotALock() {
        opened();
        KeyState foreign = new KeyState(3, Optional.of(new KeyState.Entry(0, "text", "", 3)));
        List<ElectionAction> actions = seen(10, foreign);
        assertThat(actions).contains(new TellConflict(0)).noneMatch(Acquire.class::isInstance);
        assertThat(seen(100, foreign)).as("said once").noneMatch(TellConflict.class::isInstance);
    }

    @Test
    void keepsTryingDuringTheLockDelay() {
        opened();
        seen(10, absent(5));
        at(15, new AcquireAnswered(MINE, at(11), false));
        assertThat(at(20, new Tick())).noneMatch(Acquire.class::isInstance);
        assertThat(at(66, new Tick())).contains(new Acquire(MINE));
        long now = 70;
        for (int i = 0; i < 20; i++) {
            at(now, new AcquireAnswered(MINE, at(now - 1), false));
            now += 100;
            assertThat(at(now, new Tick())).as("at the latest after 100 ms").contains(new Acquire(MINE));
        }
    }

    @Test
    void renewsTheSessionEveryHalfTtl() {
        opened();
        assertThat(at(4_999, new Tick())).noneMatch(Renew.class::isInstance);
        assertThat(at(5_000, new Tick())).contains(new Renew(MINE));
        at(5_100, new Renewed(MINE, at(5_000)));
        assertThat(at(9_999, new Tick())).noneMatch(Renew.class::isInstance);
        assertThat(at(10_000, new Tick())).contains(new Renew(MINE));
    }

    @Test
    void theLeaseCountsFromWhenTheRenewalWasSent() {
        leading(100);
        at(5_100, new Tick());
        assertThat(at(6_000, new Renewed(MINE, at(5_100)))).contains(new Extend(at(5_100)));
        assertThat(at(23_062, new Tick())).noneMatch(Resign.class::isInstance);
        assertThat(at(23_063, new Tick())).anyMatch(Resign.class::isInstance);
        assertThat(leads).isFalse();
    }

    @Test
    void asksToBeWokenWhenTheLeaseEnds() {
        holdTheVip();
        leading(100);
        WakeAt wake = only(at(101, new Tick()), WakeAt.class);
        assertThat(wake.nanos() - at(100)).isLessThanOrEqualTo(millis(999));
    }

    @Test
    void stopsLeadingWhenTheKeyIsGone() {
        leading(100);
        assertThat(seen(2_000, absent(9))).anyMatch(Resign.class::isInstance);
        assertThat(last)
                .as("and tries for it, and asks whether its session is still there")
                .contains(new Acquire(MINE), new Renew(MINE));
    }

    @Test
    void stopsLeadingWhenAnotherNodeHasTheLock() {
        leading(100);
        List<ElectionAction> actions = seen(2_000, held(9, OTHERS, "you"));
        assertThat(only(actions, Resign.class).why()).contains("'you'");
        assertThat(actions).noneMatch(Acquire.class::isInstance);
    }

    @Test
    void stopsLeadingWhenAnotherValueIsWrittenAndCorrectsIt() {
        leading(100);
        List<ElectionAction> actions = seen(2_000, held(9, MINE, "you"));
        assertThat(actions).anyMatch(Resign.class::isInstance).contains(new Acquire(MINE));
        at(2_010, new AcquireAnswered(MINE, at(2_005), true));
        assertThat(leads).isTrue();
    }

    /** The answer to a watch that began earlier may show the key as it was before. */
    @Test
    void ignoresAnAnswerFromBeforeItTookTheLock() {
        opened();
        seen(10, absent(5));
        at(15, new AcquireAnswered(MINE, at(11), true));
        List<ElectionAction> actions = at(16, new Watched(MINE, at(12), absent(5)));
        assertThat(actions).noneMatch(Resign.class::isInstance);
        assertThat(at(32, new Tick())).contains(new Watch(MINE, 0));
        assertThat(at(34, new Watched(MINE, at(32), absent(8))))
                .as("a later one is")
                .anyMatch(Resign.class::isInstance);
    }

    @Test
    void createsANewSessionWhenTheOldOneIsGone() {
        leading(100);
        assertThat(at(3_000, new SessionGone(MINE))).anyMatch(Resign.class::isInstance);
        assertThat(at(3_251, new Tick())).contains(new Open());
    }

    /** Otherwise an intermittently failing check would create sessions continuously. */
    @Test
    void waitsLongerAfterEachSessionThatWasNeverRenewed() {
        opened();
        long now = 0;
        for (int i = 0; i < 8; i++) {
            at(now, new SessionGone(MINE));
            now += 10_000;
            at(now, new Tick());
            at(now, new Opened(MINE, at(now)));
        }
        at(now, new SessionGone(MINE));
        assertThat(at(now + 2_000, new Tick())).doesNotContain(new Open());
        assertThat(at(now + 5_001, new Tick())).contains(new Open());
    }

    @Test
    void ignoresAnswersForAnEarlierSession() {
        leading(100);
        assertThat(at(200, new SessionGone(OTHERS))).noneMatch(Resign.class::isInstance);
        at(210, new Watched(OTHERS, at(205), absent(9)));
        assertThat(leads).isTrue();
    }

    @Test
    void stopsLeadingWhenConsulDoesNotAnswer() {
        leading(100);
        assertThat(at(2_000, new WatchFailed(MINE, silence))).anyMatch(Resign.class::isInstance);
    }

    @Test
    void leadsAgainWithTheSameSessionWhenConsulAnswers() {
        leading(100);
        at(2_000, new WatchFailed(MINE, silence));
        at(2_251, new Tick());
        assertThat(seen(2_300, held(9, MINE, "me"))).anyMatch(Lead.class::isInstance);
    }

    /** Otherwise it would start and stop leading in turns until the session ends. */
    @Test
    void doesNotLeadAgainWhileRenewalsFail() {
        leading(100);
        at(5_100, new Tick());
        at(5_200, new RenewFailed(MINE, silence));
        assertThat(leads).isFalse();
        seen(5_300, held(9, MINE, "me"));
        assertThat(leads).isFalse();
        at(5_700, new Tick());
        at(5_800, new Renewed(MINE, at(5_700)));
        seen(5_850, held(9, MINE, "me"));
        assertThat(leads).isTrue();
    }

    @Test
    void asksForAProofEveryFifthOfALeaseIfItHoldsTheVip() {
        holdTheVip();
        leading(100);
        assertThat(at(299, new Tick())).noneMatch(Prove.class::isInstance);
        assertThat(at(300, new Tick())).contains(new Prove(MINE));
        at(304, new Proven(MINE, at(302), held(9, MINE, "me")));
        assertThat(at(501, new Tick())).noneMatch(Prove.class::isInstance);
        assertThat(at(502, new Tick())).contains(new Prove(MINE));
    }

    @Test
    void holdsTheVipUntilTheLeaseEndsIfConsulDoesNotAnswer() {
        holdTheVip();
        leading(100);
        assertThat(at(200, new ProofFailed(MINE, silence))).noneMatch(Resign.class::isInstance);
        assertThat(at(300, new WatchFailed(MINE, silence))).noneMatch(Resign.class::isInstance);
        assertThat(at(1_098, new Tick())).noneMatch(Resign.class::isInstance);
        assertThat(at(1_099, new Tick())).anyMatch(Resign.class::isInstance);
    }

    @Test
    void aRenewalIsNotAProofIfItHoldsTheVip() {
        holdTheVip();
        leading(100);
        at(900, new Renewed(MINE, at(899)));
        assertThat(at(1_099, new Tick())).anyMatch(Resign.class::isInstance);
    }

    @Test
    void keepsAskingAfterTheLeaseHasEndedAndLeadsAgain() {
        holdTheVip();
        leading(100);
        at(104, new Proven(MINE, at(101), held(9, MINE, "me")));
        at(301, new Tick());
        at(900, new ProofFailed(MINE, silence));
        assertThat(at(1_101, new Tick())).anyMatch(Resign.class::isInstance).contains(new Prove(MINE));
        assertThat(at(1_200, new Proven(MINE, at(1_102), held(9, MINE, "me")))).contains(new Lead(MINE, at(1_102)));
    }

    @Test
    void ignoresAProofThatArrivesTooLate() {
        holdTheVip();
        opened();
        seen(10, held(5, "", ""));
        assertThat(at(1_011, new AcquireAnswered(MINE, at(11), true))).noneMatch(Lead.class::isInstance);
    }

    @Test
    void anOlderProofDoesNotShortenTheLease() {
        holdTheVip();
        leading(100);
        at(210, new Proven(MINE, at(200), held(9, MINE, "me")));
        assertThat(at(220, new Watched(MINE, at(150), held(9, MINE, "me")))).noneMatch(Extend.class::isInstance);
        assertThat(at(1_198, new Tick())).noneMatch(Resign.class::isInstance);
        assertThat(at(1_199, new Tick())).anyMatch(Resign.class::isInstance);
    }

    @Test
    void releasesTheLockAndStaysOutIfItCannotHoldTheVip() {
        holdTheVip();
        leading(100);
        assertThat(at(200, new CannotHold("refused"))).startsWith(new Resign("refused"), new Release(MINE, true));
        assertThat(at(5_199, new Tick())).doesNotContain(new Open());
        assertThat(at(5_200, new Tick())).contains(new Open());
    }

    @Test
    void releasesTheLockIfItsProofsComeTooLateToBindTheVip() {
        holdTheVip();
        leading(100);
        at(5_600, new Renewed(MINE, at(5_000)));
        at(8_600, new Proven(MINE, at(8_000), held(9, MINE, "me")));

        assertThat(at(10_600, new Renewed(MINE, at(10_000))))
                .contains(new ElectionAction.TellTooSlow(), new Release(MINE, true));
        assertThat(leads).isFalse();
    }

    @Test
    void keepsTheLockIfOneProofComesInTime() {
        holdTheVip();
        leading(100);
        at(5_600, new Renewed(MINE, at(5_000)));
        at(8_400, new Proven(MINE, at(8_000), held(9, MINE, "me")));

        assertThat(at(10_600, new Renewed(MINE, at(10_000)))).noneMatch(Release.class::isInstance);
    }

    @Test
    void keepsTheLockThroughAnOutageOfConsul() {
        holdTheVip();
        leading(100);
        at(5_010, new Renewed(MINE, at(5_000)));
        at(12_500, new RenewFailed(MINE, silence));

        assertThat(at(13_010, new Renewed(MINE, at(13_000)))).noneMatch(Release.class::isInstance);
    }

    /** The release of that session may still be in flight. */
    @Test
    void neverLeadsAgainWithASessionThatItHasGivenUp() {
        holdTheVip();
        leading(100);
        at(200, new Able(false, "no carrier"));
        at(201, new Able(true, ""));
        at(202, new Proven(MINE, at(201), held(9, MINE, "me")));
        seen(203, held(9, MINE, "me"));
        assertThat(leads).isFalse();
        assertThat(last).noneMatch(Acquire.class::isInstance);
        at(5_200, new Tick());
        at(5_300, new Opened("my-next", at(5_200)));
        at(5_310, new Watched("my-next", at(5_301), held(10, "", "")));
        assertThat(at(5_320, new AcquireAnswered("my-next", at(5_311), true))).anyMatch(Lead.class::isInstance);
    }

    @Test
    void releasesALockThatItHasRequestedIfItCannotHoldTheVip() {
        holdTheVip();
        opened();
        assertThat(seen(10, absent(5))).contains(new Acquire(MINE));
        assertThat(at(11, new Able(false, "no carrier"))).contains(new Release(MINE, false));
        assertThat(at(12, new AcquireAnswered(MINE, at(11), true))).noneMatch(Lead.class::isInstance);
    }

    /** A request without an answer may still have taken the lock. */
    @Test
    void releasesALockThatItGetsLateAndCannotUse() {
        holdTheVip();
        opened();
        seen(10, absent(5));
        at(500, new AcquireFailed(MINE, silence));
        assertThat(at(510, new Able(false, "no carrier"))).noneMatch(Release.class::isInstance);
        assertThat(seen(520, held(9, MINE, "me")))
                .contains(new Release(MINE, false))
                .noneMatch(Lead.class::isInstance);
    }

    @Test
    void doesNotTryToTakeTheLockWhileItCannotHoldTheVip() {
        holdTheVip();
        opened();
        at(5, new Able(false, "no carrier"));
        assertThat(seen(10, absent(5))).noneMatch(Acquire.class::isInstance);
        assertThat(at(20, new Able(true, ""))).contains(new Acquire(MINE));
    }

    @Test
    void watchesAgainWhenAnotherAgentAnswers() {
        opened();
        seen(10, held(7, OTHERS, "you"));
        at(40, new Tick());
        assertThat(at(100, new AgentChanged())).contains(new Watch(MINE, 0));
    }

    @Test
    void stopsLeadingBeforeItReleasesTheLock() {
        leading(100);
        assertThat(at(200, new Stop()))
                .containsExactly(new Resign("the elector is stopping"), new ReleaseAndEnd(MINE, true));
        assertThat(at(300, new Tick())).isEmpty();
    }

    /** Otherwise the next leader might hold the VIP while an earlier one still does. */
    @Test
    void reportsOnReleaseThatThePreviousLeaseMayStillBeValid() {
        holdTheVip();
        opened();
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), true));
        assertThat(at(1_040, new Stop())).containsExactly(new ReleaseAndEnd(MINE, false));
    }

    @Test
    void reportsOnReleaseThatThePreviousLeaseHasExpired() {
        holdTheVip();
        opened();
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), true));
        assertThat(at(1_050, new Stop())).containsExactly(new ReleaseAndEnd(MINE, true));
    }

    @Test
    void endsImmediatelyWithoutASession() {
        at(0, new Tick());
        at(1, new OpenFailed(silence));
        assertThat(at(2, new Stop())).containsExactly(new End());
    }

    @Test
    void endsASessionThatWasStillBeingCreated() {
        at(0, new Tick());
        assertThat(at(1, new Stop())).isEmpty();
        assertThat(at(2, new Opened(MINE, at(0)))).containsExactly(new ReleaseAndEnd(MINE, false));
    }

    /** If a user deletes the key, there is no lock delay, and the leader notices only a little later. */
    @Test
    void waitsForThePreviousLeaseIfTheKeyIsJustMissing() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, absent(8));
        assertThat(at(45, new AcquireAnswered(MINE, at(41), true))).noneMatch(Lead.class::isInstance);
        seen(70, held(9, MINE, "me"));
        at(900, new Proven(MINE, at(895), held(9, MINE, "me")));
        at(1_044, new Proven(MINE, at(1_040), held(9, MINE, "me")));
        assertThat(leads).isFalse();
        assertThat(at(1_240, new Tick())).contains(new Prove(MINE));
        at(1_245, new Proven(MINE, at(1_240), held(9, MINE, "me")));
        assertThat(leads).isTrue();
    }

    /** The watch may return before the answer to the request that took the lock. */
    @Test
    void waitsForThePreviousLeaseWhicheverAnswerArrivesFirst() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, absent(8));
        assertThat(seen(44, held(9, MINE, "me"))).noneMatch(Lead.class::isInstance);
        assertThat(at(45, new AcquireAnswered(MINE, at(41), true))).noneMatch(Lead.class::isInstance);
        at(900, new Proven(MINE, at(895), held(9, MINE, "me")));
        assertThat(leads).isFalse();
        at(1_046, new Proven(MINE, at(1_045), held(9, MINE, "me")));
        assertThat(leads).isTrue();
    }

    @Test
    void waitsForThePreviousLeaseIfTheAnswerToAcquireWasLost() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, absent(8));
        at(500, new AcquireFailed(MINE, silence));
        assertThat(seen(510, held(9, MINE, "me"))).noneMatch(Lead.class::isInstance);
    }

    @Test
    void waitsForThePreviousLeaseDespiteAnotherValueOrAnOldAnswer() {
        holdTheVip();
        opened();
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), true));
        at(46, new Watched(MINE, at(42), absent(8)));
        seen(60, held(10, MINE, "somebody"));
        assertThat(at(70, new AcquireAnswered(MINE, at(61), true))).noneMatch(Lead.class::isInstance);
        assertThat(seen(80, held(11, MINE, "me"))).noneMatch(Lead.class::isInstance);
    }

    @Test
    void leadsAtOnceAfterAReleaseWhicheverAnswerArrivesFirst() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, held(8, "", ""));
        assertThat(seen(44, held(9, MINE, "me"))).anyMatch(Lead.class::isInstance);
        at(45, new AcquireAnswered(MINE, at(41), true));
        assertThat(at(210, new Proven(MINE, at(205), held(9, MINE, "me")))).contains(new Extend(at(205)));
    }

    @Test
    void asksForProofsLessOftenWhileItDoesNotLead() {
        holdTheVip();
        leading(100);
        at(300, new ProofFailed(MINE, silence));
        int asked = 0;
        for (long now = 1_100; now < 61_100; now += 10) {
            if (at(now, new Tick()).contains(new Prove(MINE))) {
                asked++;
                at(now, new ProofFailed(MINE, silence));
            }
        }
        assertThat(asked).as("within a minute").isBetween(120, 250);
    }

    @Test
    void doesNotLogItselfAsAnotherLeaderWhileItWaits() {
        holdTheVip();
        opened();
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), true));
        assertThat(seen(60, held(9, MINE, "me"))).noneMatch(TellHolder.class::isInstance);
    }

    @Test
    void takesTheLockWhenAKeyThatIsNotALockIsDeleted() {
        opened();
        seen(10, new KeyState(3, Optional.of(new KeyState.Entry(0, "text", "", 3))));
        assertThat(seen(100, absent(4))).contains(new Acquire(MINE));
    }

    @Test
    void leadsAtOnceAfterTheLastLeaderReleasedTheLock() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, held(8, "", ""));
        assertThat(at(45, new AcquireAnswered(MINE, at(41), true))).anyMatch(Lead.class::isInstance);
    }

    @Test
    void aFreeLockWithANameWasNotReleasedByItsLeader() {
        holdTheVip();
        opened();
        seen(10, held(7, "", "you"));
        assertThat(at(15, new AcquireAnswered(MINE, at(11), true))).noneMatch(Lead.class::isInstance);
    }

    @Test
    void leadsAtOnceAfterTheLockDelay() {
        holdTheVip();
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), false));
        at(200, new Tick());
        assertThat(at(1_050, new AcquireAnswered(MINE, at(1_045), true))).anyMatch(Lead.class::isInstance);
    }

    @Test
    void theLockDelayOfAnEarlierLeaderDoesNotCount() {
        holdTheVip();
        opened();
        seen(40, absent(8));
        at(45, new AcquireAnswered(MINE, at(41), false));
        seen(70, held(9, OTHERS, "you"));
        seen(100, absent(10));
        assertThat(at(105, new AcquireAnswered(MINE, at(101), true))).noneMatch(Lead.class::isInstance);
    }

    @Test
    void doesNotWaitForThePreviousLeaseIfNodesDoNotHoldTheVip() {
        opened();
        seen(10, held(7, OTHERS, "you"));
        seen(40, absent(8));
        assertThat(at(45, new AcquireAnswered(MINE, at(41), true))).anyMatch(Lead.class::isInstance);
    }

    @Test
    void writesForAProofIfReadsAreLimited() {
        holdTheVip();
        leading(100);
        at(301, new Tick());
        at(310, new ProofFailed(MINE, limited));
        assertThat(at(340, new Tick())).contains(new Rewrite(MINE));
        assertThat(at(350, new Rewritten(MINE, at(340)))).contains(new Extend(at(340)));
    }

    /** Consul may take seconds to refuse a request. Later requests are still sent on time. */
    @Test
    void asksMoreOftenUnderLimitsAsTheLeaseRunsOut() {
        holdTheVip();
        leading(100);
        at(300, new Tick());
        at(310, new ProofFailed(MINE, limited));
        List<Long> asked = new ArrayList<>();
        for (long now = 311; now < 1_099; now++) {
            if (at(now, new Tick()).stream().anyMatch(did -> did instanceof Prove || did instanceof Rewrite)) {
                asked.add(now);
                if (asked.size() > 20) {
                    at(now, new ProofFailed(MINE, limited));
                }
            }
        }
        assertThat(asked).hasSizeBetween(45, 55);
        assertThat(asked.get(1) - asked.get(0)).isBetween(28L, 32L);
        assertThat(asked.getLast() - asked.get(asked.size() - 2)).isEqualTo(10);
    }

    @Test
    void asksAgainWhileARequestIsStillPending() {
        holdTheVip();
        leading(100);
        assertThat(at(300, new Tick())).contains(new Prove(MINE));
        assertThat(at(498, new Tick())).noneMatch(Prove.class::isInstance);
        assertThat(at(500, new Tick())).contains(new Prove(MINE));
        assertThat(at(501, new Proven(MINE, at(300), held(9, MINE, "me")))).contains(new Extend(at(300)));
        assertThat(at(750, new ProofFailed(MINE, silence))).as("of the other").noneMatch(TellTrouble.class::isInstance);
    }

    /** Answers may arrive in another order than the requests. */
    @Test
    void ignoresAnAnswerFromBeforeItLostTheLock() {
        holdTheVip();
        leading(100);
        assertThat(at(310, new Proven(MINE, at(305), held(10, "", "")))).anyMatch(Resign.class::isInstance);
        assertThat(at(320, new Proven(MINE, at(300), held(9, MINE, "me")))).noneMatch(Lead.class::isInstance);
    }

    /** The lock may have been lost and taken again by this write. Another node may have held the VIP in between. */
    @Test
    void aWriteThatIsAnsweredAfterTheLeaseIsNotAProof() {
        holdTheVip();
        leading(100);
        at(301, new Tick());
        at(310, new ProofFailed(MINE, limited));
        assertThat(at(340, new Tick())).contains(new Rewrite(MINE));
        assertThat(at(1_100, new Tick())).anyMatch(Resign.class::isInstance);
        assertThat(at(1_110, new Rewritten(MINE, at(340)))).noneMatch(Lead.class::isInstance);
        assertThat(seen(1_120, held(9, MINE, "me"))).noneMatch(Lead.class::isInstance);
        at(2_000, new Proven(MINE, at(1_990), held(9, MINE, "me")));
        assertThat(leads).as("a lock delay after it learned of the lock").isFalse();
        at(2_130, new Proven(MINE, at(2_125), held(9, MINE, "me")));
        assertThat(leads).isTrue();
    }

    private void holdTheVip() {
        machine = new ElectionMachine(HOLDING_VIP, new Random(1), origin);
    }

    private List<ElectionAction> opened() {
        at(0, new Tick());
        return at(0, new Opened(MINE, at(0)));
    }

    /** Acquires the lock with a request that was sent at that time. */
    private List<ElectionAction> leading(long sentMillis) {
        opened();
        seen(sentMillis - 10, held(5, "", ""));
        List<ElectionAction> actions = at(sentMillis, new AcquireAnswered(MINE, at(sentMillis), true));
        assertThat(leads).isTrue();
        return actions;
    }

    private List<ElectionAction> seen(long millis, KeyState key) {
        return at(millis, new Watched(MINE, at(millis), key));
    }

    private List<ElectionAction> at(long millis, ElectionEvent event) {
        last = machine.step(event, at(millis));
        for (ElectionAction action : last) {
            leads = action instanceof Lead || (leads && !(action instanceof Resign));
        }
        return last;
    }

    private long at(long millis) {
        return origin + millis(millis);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }

    private static KeyState absent(long index) {
        return new KeyState(index, Optional.empty());
    }

    private static KeyState held(long index, String session, String value) {
        return new KeyState(index, Optional.of(new KeyState.Entry(ConsulClient.LOCK_FLAGS, value, session, index)));
    }

    private static <T> T only(List<ElectionAction> actions, Class<T> type) {
        List<T> found =
                actions.stream().filter(type::isInstance).map(type::cast).toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }
}
