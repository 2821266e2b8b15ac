package dev.quorumvip.agent.quorum.lease;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.PROMISE;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaseVoterTest {
    private static final SessionId S1 = session(A, 1);
    private static final VoterSetVersion V1 = VoterSetVersion.FIRST;
    private static final Knowledge KNOWN =
            new Knowledge(A, 9, Optional.empty(), voters(1, A), MemberState.MEMBER, 1, List.of());

    private final SettableClock clock = new SettableClock();
    private final ScriptedJournal journal = new ScriptedJournal();
    private final List<RefusalReason> counted = new ArrayList<>();
    private final LeaseVoter voter =
            new LeaseVoter(new VoterTable(PromisedRecord.blank(), clock.nanos()), journal, clock::nanos, counted::add);
    private final List<Message> replies = new ArrayList<>();

    @Test
    void answersTheRenewalThatRaisesTheLongestPromiseOnlyOnceThatIsOnDisk() {
        renew(S1, PROMISE);
        assertThat(replies).isEmpty();
        assertThat(journal.promised().getLast().longestPromiseNanos()).isEqualTo(PROMISE.toNanos());
        journal.confirm();
        assertThat(replies).containsExactly(new Message.Ack(CLUSTER, S1, 1, V1, KNOWN));
    }

    @Test
    void answersItsFirstRenewalAtOnceIfItExpectedThatPromise() {
        voter.expect(PROMISE);
        journal.confirm();
        voter.expect(PROMISE);
        renew(S1, PROMISE);
        assertThat(replies).hasSize(1);
        assertThat(journal.promised()).hasSize(1);
    }

    @Test
    void answersNoExpectedRenewalBeforeThePromiseIsOnDisk() {
        voter.expect(PROMISE);
        renew(S1, PROMISE);
        assertThat(replies).isEmpty();
    }

    @Test
    void answersFurtherRenewalsAtOnce() {
        renew(S1, PROMISE);
        journal.confirm();
        replies.clear();
        renew(S1, PROMISE);
        renew(session(Sample.B, 4), PROMISE.minusNanos(1));
        assertThat(replies).hasSize(2);
        assertThat(journal.isWaiting()).isFalse();
        renew(S1, PROMISE.plusNanos(1));
        assertThat(replies).as("longer than ever: on disk first").hasSize(2);
    }

    @Test
    void answersNoRenewalOfThatPromiseBeforeItIsOnDisk() {
        renew(S1, PROMISE);
        renew(session(Sample.B, 1), PROMISE);
        assertThat(replies).isEmpty();
        journal.confirm();
        assertThat(replies).hasSize(2);
    }

    /** Two agents with one data directory: the running one keeps its session. */
    @Test
    void objectsToANewSessionWhileTheOldOneIsStillRenewed() {
        ScriptedConsensus log = new ScriptedConsensus();
        Sample.found(log);
        log.append(new Command.OpenSession(S1));
        ClusterState state = log.applied().state();
        List<Command> other = List.of(new Command.OpenSession(session(A, 2)));
        assertThat(voter.objection(state, other)).as("nobody heard it").isEmpty();
        renew(S1, PROMISE);
        clock.advance(Duration.ofMillis(499));
        assertThat(voter.objection(state, other))
                .hasValueSatisfying(why -> assertThat(why).contains("runs elsewhere"));
        assertThat(voter.objection(state, List.of(new Command.OpenSession(S1)))).isEmpty();
        assertThat(voter.objection(state, List.of(new Command.OpenSession(session(Sample.B, 2)))))
                .isEmpty();
        assertThat(voter.objection(ClusterState.unfounded(), other))
                .as("its session has ended")
                .isEmpty();
        clock.advance(Duration.ofMillis(1));
        assertThat(voter.objection(state, other)).as("a restart takes longer").isEmpty();

        renew(S1, PROMISE);
        clock.advance(Duration.ofSeconds(2));
        renew(S1, PROMISE);
        clock.advance(Duration.ofMillis(3_999));
        assertThat(voter.objection(state, other))
                .as("it renews each two seconds")
                .isPresent();
    }

    @Test
    void answersACloseOnlyOnceItIsOnDisk() {
        close(S1, false);
        assertThat(replies).isEmpty();
        assertThat(journal.promised().getLast().closedThrough()).containsEntry(A, 1L);
        journal.confirm();
        assertThat(replies).containsExactly(closed(S1, false, CloseVerdict.CLOSED));
    }

    @Test
    void writesARepeatedCloseAgainBecauseTheFirstMayNotBeOnDisk() {
        close(S1, false);
        close(S1, false);
        assertThat(replies).isEmpty();
        assertThat(journal.promised()).hasSize(2);
        journal.confirm();
        assertThat(replies).hasSize(2);
    }

    @Test
    void refusesAClosedSessionBeforeTheCloseIsOnDisk() {
        close(S1, false);
        renew(S1, PROMISE);
        assertThat(replies).containsExactly(new Message.Refusal(CLUSTER, S1, 1, RefusalReason.SESSION_CLOSED, KNOWN));
        assertThat(counted).containsExactly(RefusalReason.SESSION_CLOSED);
    }

    @Test
    void answersADryRunAtOnceAndClosesNothing() {
        close(S1, true);
        assertThat(replies).containsExactly(closed(S1, true, CloseVerdict.CLOSED));
        assertThat(journal.promised()).isEmpty();
        renew(S1, PROMISE);
        journal.confirm();
        assertThat(replies.getLast()).isInstanceOf(Message.Ack.class);
    }

    @Test
    void keepsItsPromiseEvenBeforeItIsOnDisk() {
        renew(S1, PROMISE);
        close(S1, false);
        assertThat(replies).containsExactly(closed(S1, false, CloseVerdict.STILL_PROMISED));
        clock.advance(PROMISE);
        close(S1, false);
        assertThat(replies.getLast())
                .as("the clocks may differ")
                .isEqualTo(closed(S1, false, CloseVerdict.STILL_PROMISED));
        clock.advance(PROMISE.dividedBy(1_000).plusNanos(1));
        close(S1, false);
        journal.confirm();
        assertThat(replies).contains(closed(S1, false, CloseVerdict.CLOSED));
    }

    @Test
    void closesNothingForTheLongestPromiseAfterARestart() {
        LeaseVoter restarted = new LeaseVoter(
                new VoterTable(new PromisedRecord(new java.util.TreeMap<>(), V1, PROMISE.toNanos()), clock.nanos()),
                journal,
                clock::nanos,
                counted::add);
        restarted.close(new Message.Close(CLUSTER, S1, V1, false), (reply, due) -> replies.add(reply));
        assertThat(replies).containsExactly(closed(S1, false, CloseVerdict.QUARANTINED));
        assertThat(journal.promised()).isEmpty();
    }

    @Test
    void refusesATooLongPromiseWithAReason() {
        renew(S1, VoterTable.LONGEST_PROMISE.plusNanos(1));
        assertThat(replies).containsExactly(new Message.Refusal(CLUSTER, S1, 1, RefusalReason.PROMISE_TOO_LONG, KNOWN));
        assertThat(counted).containsExactly(RefusalReason.PROMISE_TOO_LONG);
    }

    @Test
    void reportsSettledOnlyOnceThePromiseIsOnDisk() {
        voter.settle(new Message.Settle(CLUSTER, V1), replies::add);
        assertThat(replies).isEmpty();
        assertThat(journal.promised().getLast().lowestVersion()).isEqualTo(V1.next());
        journal.confirm();
        assertThat(replies).containsExactly(new Message.SettleReply(CLUSTER, V1, true));
        renew(S1, PROMISE);
        assertThat(replies.getLast())
                .isEqualTo(new Message.Refusal(CLUSTER, S1, 1, RefusalReason.STALE_VOTER_SET, KNOWN));
    }

    @Test
    void doesNotReportSettledWhileAnAckUnderTheOldVersionIsValid() {
        renew(S1, PROMISE);
        journal.confirm();
        replies.clear();
        voter.settle(new Message.Settle(CLUSTER, V1), replies::add);
        assertThat(replies).containsExactly(new Message.SettleReply(CLUSTER, V1, false));
        clock.advance(PROMISE.multipliedBy(2));
        voter.settle(new Message.Settle(CLUSTER, V1), replies::add);
        journal.confirm();
        assertThat(replies).contains(new Message.SettleReply(CLUSTER, V1, true));
    }

    private void renew(SessionId session, Duration promise) {
        voter.renew(Sample.renewal(session, promise, true), KNOWN, replies::add);
    }

    private void close(SessionId session, boolean dryRun) {
        voter.close(new Message.Close(CLUSTER, session, V1, dryRun), (reply, due) -> {
            assertThat(due - clock.nanos()).as("it may leave now").isLessThanOrEqualTo(0);
            replies.add(reply);
        });
    }

    private static Message closed(SessionId session, boolean dryRun, CloseVerdict verdict) {
        return new Message.CloseReply(CLUSTER, session, V1, dryRun, verdict);
    }
}
