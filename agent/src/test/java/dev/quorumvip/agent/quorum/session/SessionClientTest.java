package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.assigned;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.testkit.Outgoing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The session of node A in a cluster with the voters A, B and C. The test answers for B and C. */
class SessionClientTest {
    private static final AssignedVip WEB = assigned("web", 1);
    private static final VoterSet VOTERS = voters(3, A, B, C);

    private final SessionBench bench = new SessionBench();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void opensOnlyWithAnEpochThatIsOnDisk() {
        bench.tick();
        bench.tick();
        assertThat(bench.log.takeProposed()).isEmpty();
        bench.disk();
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(1));
        assertThat(bench.client().lease()).isNull();
        bench.log.commit();
        bench.settle();
        assertThat(Objects.requireNonNull(bench.client().lease()).session()).isEqualTo(session(A, 1));
        assertThat(bench.told).containsExactly("session changed");
    }

    @Test
    void renewsItsLeaseWithTheLeaderAloneAfterAllHaveAcknowledged() {
        bench.openAndConfirm();
        bench.ack(C, 1);
        bench.outbox.take();
        bench.loop.advance(SessionBench.LEASE);
        assertThat(bench.valid()).isFalse();

        bench.loop.run(() -> bench.client().tick(Optional.of(C)));
        assertThat(bench.outbox.takeAddressees(Message.Renew.class)).containsExactly(address(C));
        assertThat(bench.client().leftVotersOut()).isTrue();
        bench.ack(C, 2);
        assertThat(bench.valid()).isTrue();
    }

    @Test
    void asksAllVotersAfterTheLeaderHasRefused() {
        bench.openAndConfirm();
        bench.refuse(C, RefusalReason.SESSION_CLOSED, bench.known(SessionBench.OPENED_AT, 1));
        bench.outbox.take();

        bench.loop.run(() -> bench.client().tick(Optional.of(C)));
        assertThat(bench.outbox.takeAddressees(Message.Renew.class)).containsExactly(address(B), address(C));
    }

    @Test
    void proposesTheSameEpochAgainAfterAFailure() {
        bench.tick();
        bench.disk();
        bench.log.takeProposed();
        bench.log.fail();
        bench.loop.advance(Duration.ofMillis(24));
        assertThat(bench.log.takeProposed()).isEmpty();
        bench.loop.advance(Duration.ofMillis(1));
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(1));
        bench.tick();
        assertThat(bench.log.takeProposed()).as("one at a time").isEmpty();
    }

    @Test
    void repeatsAFailedProposalOnceWhenTheRaftPeerHasStarted() {
        bench.tick();
        bench.disk();
        bench.loop.run(bench.client()::retryOpening);
        assertThat(bench.log.takeOnlyProposal()).as("none has failed yet").isEqualTo(opening(1));
        bench.log.fail();
        bench.loop.run(bench.client()::retryOpening);
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(1));
        bench.loop.advance(Duration.ofMillis(50));
        assertThat(bench.log.takeProposed()).isEmpty();
    }

    /** The log knows a newer session of this node, so the data directory was restored from a backup. */
    @Test
    void stopsWhenTheDiskIsOlderThanTheLog() {
        bench.tick();
        bench.disk();
        bench.log.takeProposed();
        bench.log.refuse(RefusalCause.STALE_EPOCH);
        bench.loop.run(() -> {});
        assertThat(bench.told).containsExactly("outlived");
        bench.loop.advance(Duration.ofSeconds(2));
        bench.tick();
        assertThat(bench.log.takeProposed()).isEmpty();
    }

    @Test
    void takesANewEpochWhenTheLastOneWasOpenedAndExpiredUnnoticed() {
        bench.tick();
        bench.disk();
        bench.log.takeProposed();
        bench.log.fail();
        bench.loop.advance(Duration.ofMillis(25));
        bench.log.takeProposed();
        bench.log.refuse(RefusalCause.STALE_EPOCH);
        bench.loop.advance(Duration.ofSeconds(1));
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(2));
        assertThat(bench.client().restarted()).isFalse();
    }

    @Test
    void knowsThatAnEarlierProcessHadSessions() {
        bench.journal.nextSessionEpoch(former -> {});
        bench.disk();
        assertThat(bench.client().restarted()).as("it may be so").isTrue();
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(2));
        assertThat(bench.client().restarted()).isTrue();
    }

    @Test
    void opensNoSessionAfterStop() {
        bench.loop.run(bench.client()::stop);
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeProposed()).isEmpty();
    }

    @Test
    void proposesNoSessionAfterStop() {
        bench.tick();
        bench.loop.run(bench.client()::stop);
        bench.disk();
        assertThat(bench.log.takeProposed()).isEmpty();
    }

    @Test
    void renewsWithEveryVoterAndCountsItselfAsOne() {
        bench.open();
        List<Outgoing.Sent> sent = bench.outbox.take();
        assertThat(sent).extracting(Outgoing.Sent::to).containsExactly(address(B), address(C));
        Message.Renew renew = (Message.Renew) sent.getFirst().message();
        assertThat(renew)
                .isEqualTo(new Message.Renew(
                        CLUSTER, session(A, 1), 1, VOTERS.version(), SessionBench.PROMISE, true, 42, 1, List.of()));
        assertThat(bench.valid()).isFalse();
        bench.ack(B, 1);
        assertThat(bench.valid()).as("its own vote waits for the disk").isFalse();
        bench.disk();
        assertThat(bench.valid()).isTrue();
        assertThat(bench.told).contains("confirmed", "bring in line");
    }

    @Test
    void itsOwnVoteAloneIsNoMajority() {
        bench.open();
        bench.disk();
        assertThat(bench.valid()).isFalse();
    }

    @Test
    void countsTheLeaseFromTheSendOfTheRound() {
        bench.openAndConfirm();
        bench.tick();
        long sentAt = bench.loop.clock.nanos();
        bench.loop.clock.advance(Duration.ofMillis(100));
        bench.ack(B, 2);
        assertThat(Objects.requireNonNull(bench.client().lease()).deadline())
                .isEqualTo(sentAt + SessionBench.LEASE.toNanos());
    }

    /** Otherwise the node would remove all VIPs although this ack extends its lease. */
    @Test
    void extendsTheLeaseBeforeApplyingTheUpdatesInTheAck() {
        bench.openAndConfirm();
        bench.tick();
        bench.told.clear();
        bench.ack(B, 2, bench.known(50, 1, WEB));
        assertThat(bench.told).startsWith("confirmed", "bring in line");
        assertThat(bench.client().wanted()).containsExactly(WEB);
    }

    @Test
    void bindsNothingForAnAckThatReportsTheSessionsEnd() {
        bench.openAndConfirm();
        bench.tick();
        bench.told.clear();
        bench.ack(B, 2, bench.known(51, 0));
        assertThat(bench.told).endsWith("session changed").doesNotContain("bring in line");
        assertThat(bench.valid()).isFalse();
    }

    @Test
    void ignoresAnAckOfAnotherSession() {
        bench.open();
        bench.disk();
        bench.loop.run(() -> bench.client()
                .answered(B, new Message.Ack(CLUSTER, session(A, 9), 1, VOTERS.version(), bench.known(5, 1))));
        assertThat(bench.valid()).isFalse();
    }

    @Test
    void opensANewSessionWhenAMajorityClosedTheOldOne() {
        bench.openAndConfirm();
        bench.told.clear();
        bench.refuse(B, RefusalReason.SESSION_CLOSED, bench.known(5, 1));
        bench.refuse(C, RefusalReason.SESSION_CLOSED, bench.known(5, 1));
        bench.tick();
        assertThat(bench.told).as("the lease is valid until its deadline").doesNotContain("session changed");
        bench.loop.clock.advance(SessionBench.LEASE);
        bench.tick();
        assertThat(bench.told).contains("session changed");
        assertThat(bench.client().lease()).isNull();
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(2));
    }

    @Test
    void keepsASessionThatOneVoterClosed() {
        bench.openAndConfirm();
        bench.refuse(B, RefusalReason.SESSION_CLOSED, bench.known(5, 1));
        bench.loop.clock.advance(SessionBench.LEASE);
        bench.tick();
        bench.ack(C, 2);
        assertThat(bench.valid()).isTrue();
    }

    @Test
    void opensANewSessionWhenTheLogExpiredTheOldOne() {
        bench.openAndConfirm();
        bench.learn(bench.known(50, 1));
        bench.told.clear();
        bench.learn(bench.known(51, 0));
        assertThat(bench.told).containsExactly("session changed");
        assertThat(bench.client().lease()).isNull();
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeOnlyProposal()).isEqualTo(opening(2));
    }

    @Test
    void keepsASessionThatALaggingVoterDoesNotKnow() {
        bench.openAndConfirm();
        bench.learn(bench.known(50, 1));
        bench.learn(bench.known(SessionBench.OPENED_AT - 1, 0));
        bench.learn(bench.known(0, 0));
        assertThat(bench.client().lease()).isNotNull();
    }

    @Test
    void keepsASessionThatNobodyHasSeenInTheLogYet() {
        bench.open();
        bench.learn(bench.known(1_000, 0));
        assertThat(bench.client().lease()).isNotNull();
    }

    @Test
    void learnsOnlyItsOwnAssignments() {
        bench.openAndConfirm();
        bench.told.clear();
        bench.learn(bench.known(SessionBench.OPENED_AT - 1, 7, WEB));
        assertThat(bench.client().wanted()).as("another session's").isEmpty();
        bench.learn(bench.known(50, 1, WEB));
        assertThat(bench.client().wanted()).containsExactly(WEB);
        assertThat(bench.told).containsExactly("bring in line");
        bench.learn(bench.known(50, 1, WEB));
        assertThat(bench.told).as("no news").hasSize(1);
    }

    @Test
    void ignoresReleasedAssignments() {
        bench.openAndConfirm();
        bench.learn(bench.known(50, 1, WEB));
        assertThat(bench.loop.ask(() -> bench.client().release(WEB.grant()))).isTrue();
        bench.learn(bench.known(50, 1, WEB));
        assertThat(bench.client().wanted()).isEmpty();
    }

    @Test
    void carriesNothingOverToANewSession() {
        bench.openAndConfirm();
        bench.learn(bench.known(50, 1, WEB));
        bench.learn(bench.known(51, 0));
        bench.tick();
        bench.disk();
        bench.log.commit();
        bench.settle();
        assertThat(bench.client().epoch()).isEqualTo(2);
        assertThat(bench.client().wanted()).isEmpty();
        bench.learn(bench.known(50, 1, WEB));
        assertThat(bench.client().wanted()).as("assigned to the session before").isEmpty();
    }

    @Test
    void renewsImmediatelyWithTheVoterSetOfARefusal() {
        bench.openAndConfirm();
        bench.outbox.take();
        VoterSet next = voters(4, A, B, C, D);
        bench.refuse(B, RefusalReason.STALE_VOTER_SET, bench.known(60, 1, next));
        List<Outgoing.Sent> sent = bench.outbox.take();
        assertThat(sent).extracting(Outgoing.Sent::to).containsExactly(address(B), address(C), address(D));
        assertThat(((Message.Renew) sent.getFirst().message()).version()).isEqualTo(next.version());
        assertThat(bench.told).contains("voters v4");
        bench.refuse(C, RefusalReason.STALE_VOTER_SET, bench.known(60, 1, next));
        assertThat(bench.outbox.take()).as("nothing new").isEmpty();
    }

    @Test
    void usesANewerVoterSetOnceItsSessionIsOpenInIt() {
        bench.openAndConfirm();
        bench.outbox.take();
        VoterSet next = voters(4, A, B, C, D);
        bench.loop.run(() -> bench.client().learn(next));
        bench.tick();
        List<Outgoing.Sent> asked = bench.outbox.take();
        assertThat(asked).extracting(Outgoing.Sent::to).containsExactly(address(B), address(C), address(D));
        assertThat(((Message.Renew) asked.getFirst().message()).version()).isEqualTo(VOTERS.version());
        bench.learn(bench.known(60, 1, next));
        bench.tick();
        assertThat(bench.outbox.take(Message.Renew.class))
                .extracting(Message.Renew::version)
                .containsOnly(next.version());
    }

    @Test
    void usesTheVoterSetFromBeforeTheProposalForANewSession() {
        bench.tick();
        bench.disk();
        bench.loop.run(() -> bench.client().learn(voters(4, A, B, C, D)));
        bench.log.commit();
        bench.settle();
        assertThat(bench.outbox.take(Message.Renew.class))
                .extracting(Message.Renew::version)
                .containsOnly(VOTERS.version());
    }

    @Test
    void keepsTheNewerVoterSet() {
        bench.loop.run(() -> bench.client().learn(voters(5, A, B)));
        bench.loop.run(() -> bench.client().learn(voters(4, A, B, C)));
        assertThat(bench.client().voters()).isEqualTo(voters(5, A, B));
    }

    @Test
    void stopsPermanentlyWhenItWasRemoved() {
        bench.openAndConfirm();
        bench.told.clear();
        bench.learn(new Knowledge(A, 70, Optional.empty(), VOTERS, MemberState.REMOVED, 0, List.of()));
        assertThat(bench.told).containsExactly("session changed", "removed");
        bench.outbox.take();
        bench.learn(bench.known(80, 1, WEB));
        bench.ack(B, 1);
        bench.tick();
        bench.disk();
        assertThat(bench.client().lease()).isNull();
        assertThat(bench.log.takeProposed()).isEmpty();
        assertThat(bench.outbox.take()).isEmpty();
        assertThat(bench.told).hasSize(2);
    }

    /** Another node may have had this address before, with a session of the same epoch. */
    @Test
    void ignoresReportsAboutAnotherNode() {
        bench.openAndConfirm();
        bench.told.clear();
        bench.learn(new Knowledge(
                B,
                70,
                Optional.empty(),
                VOTERS,
                MemberState.MEMBER,
                bench.client().epoch(),
                List.of(WEB)));
        bench.learn(new Knowledge(B, 71, Optional.empty(), VOTERS, MemberState.REMOVED, 0, List.of()));
        assertThat(bench.told).isEmpty();
        assertThat(bench.client().wanted()).isEmpty();
        assertThat(bench.valid()).isTrue();
    }

    @Test
    void ignoresASessionThatIsCommittedAfterItsRemoval() {
        bench.tick();
        bench.disk();
        bench.learn(new Knowledge(A, 70, Optional.empty(), VOTERS, MemberState.REMOVED, 0, List.of()));
        bench.log.commit();
        bench.settle();
        bench.tick();
        assertThat(bench.client().lease()).isNull();
        assertThat(bench.outbox.take()).isEmpty();
    }

    @Test
    void stopsPermanentlyWhenTheLogRefusesItAsRemoved() {
        bench.tick();
        bench.disk();
        bench.log.takeProposed();
        bench.log.refuse(RefusalCause.MEMBER_REMOVED);
        bench.loop.advance(Duration.ofSeconds(2));
        bench.tick();
        bench.disk();
        assertThat(bench.log.takeProposed()).isEmpty();
        assertThat(bench.told).contains("removed");
    }

    @Test
    void renewsItsSessionAfterStop() {
        bench.openAndConfirm();
        bench.loop.run(bench.client()::stop);
        bench.outbox.take();
        bench.tick();
        assertThat(bench.outbox.take(Message.Renew.class)).hasSize(2);
    }

    @Test
    void reportsALagOnlyAfterASecond() {
        bench.openAndConfirm();
        bench.learn(bench.known(1_000, 1));
        assertThat(bench.client().lagsAt(bench.loop.clock.nanos())).isFalse();
        bench.loop.clock.advance(Duration.ofSeconds(1).plusNanos(1));
        assertThat(bench.client().lagsAt(bench.loop.clock.nanos())).isTrue();
        bench.log.append(new Command.AddMember(D, "d", address(D)));
        bench.learn(bench.known(bench.log.applied().index(), 1));
        assertThat(bench.client().lagsAt(bench.loop.clock.nanos()))
                .as("the log moved, but not as far as others told")
                .isTrue();
    }

    @Test
    void catchesUpWithTheLogAsItWasAtTheFirstValidLease() {
        bench.open();
        bench.disk();
        long before = bench.log.applied().index();
        bench.ack(B, 1, bench.known(before + 1, 1));
        assertThat(bench.client().catchesUp()).isTrue();
        bench.log.append(new Command.AddMember(D, "d", address(D)));
        bench.learn(bench.known(before + 9, 1));
        assertThat(bench.client().catchesUp()).as("the log goes on").isFalse();
    }

    @Test
    void catchesUpWithTheIndexInTheAckThatCompletesTheFirstMajority() {
        // The holder asks this whenever a round is confirmed.
        List<Boolean> catchingUp = new ArrayList<>();
        bench.whenConfirmed = () -> catchingUp.add(bench.client().catchesUp());
        bench.open();
        bench.disk();

        bench.ack(B, 1, bench.known(bench.log.applied().index() + 1, 1));

        assertThat(catchingUp).containsExactly(true);
        assertThat(bench.client().catchesUp()).isTrue();
        bench.log.append(new Command.AddMember(D, "d", address(D)));
        assertThat(bench.client().catchesUp()).isFalse();
    }

    @Test
    void remembersWhenEachVoterAnsweredAndWhoLeads() {
        bench.open();
        bench.ack(B, 1);
        assertThat(bench.client().lastAnswerFrom(B)).contains(bench.loop.clock.nanos());
        assertThat(bench.client().lastAnswerFrom(C)).isEmpty();
        bench.learn(new Knowledge(A, 5, Optional.of(C), VOTERS, MemberState.MEMBER, 1, List.of()));
        assertThat(bench.client().leader()).contains(C);
        bench.learn(new Knowledge(A, 6, Optional.empty(), VOTERS, MemberState.MEMBER, 1, List.of()));
        assertThat(bench.client().leader()).as("a voter that does not know").contains(C);
    }

    @Test
    void ignoresAnAckForAnotherVoterSet() {
        bench.open();
        bench.disk();
        bench.loop.run(() -> bench.client()
                .answered(B, new Message.Ack(CLUSTER, session(A, 1), 1, new VoterSetVersion(2), bench.known(5, 1))));
        assertThat(bench.valid()).isFalse();
    }

    @Test
    void asksOnlyCurrentVoters() {
        bench.open();
        bench.outbox.take();
        bench.learn(bench.known(SessionBench.OPENED_AT + 1, 1, voters(4, B, C)));
        bench.tick();
        assertThat(bench.outbox.takeAddressees(Message.Renew.class)).containsExactly(address(B), address(C));
        bench.disk();
        bench.ack(B, 2, new VoterSetVersion(4));
        assertThat(bench.valid()).as("its own vote counts no more").isFalse();
        bench.ack(C, 2, new VoterSetVersion(4));
        assertThat(bench.valid()).isTrue();
    }

    /** Each new session also updates the node's description in the log. */
    private static List<Command> opening(long epoch) {
        return List.of(
                new Command.OpenSession(session(A, epoch)),
                new Command.DescribeMember(A, SessionBench.LABELS, SessionBench.MACS));
    }
}
