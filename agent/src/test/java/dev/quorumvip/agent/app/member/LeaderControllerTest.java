package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.PROMISE;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.renewal;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.membership.LevelWatch;
import dev.quorumvip.agent.quorum.membership.SuccessorChooser;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leads the voters A, B and C, of which each has a session; C holds the VIP web. */
class LeaderControllerTest {
    private static final Duration LEASE = Duration.ofMillis(500);
    private static final Duration LIVE = LEASE.multipliedBy(2);
    private static final VoterSetVersion V3 = new VoterSetVersion(3);
    private static final SessionId DEAD = session(C, 1);
    private static final Instant WALL = Instant.parse("2025-06-01T12:00:00Z");

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final ScriptedJournal journal = new ScriptedJournal();
    private final Outgoing outbox = new Outgoing();
    private final NodeTable peers = new NodeTable(LEASE);

    private final LeaseVoter ownVoter = new LeaseVoter(
            new VoterTable(PromisedRecord.blank(), bench.clock.nanos()), journal, bench.clock::nanos, r -> {});
    private final LeaderController controller = controllerOf(A, ownVoter);

    private LeaderController controllerOf(NodeId self, LeaseVoter voter) {
        return new LeaderController(
                self,
                bench.loop,
                InstantSource.fixed(WALL),
                outbox,
                log,
                voter,
                peers,
                LIVE,
                LEASE,
                VoterRules.DEFAULT,
                LevelWatch.DEFAULT_DOWNGRADE_WINDOW,
                vip -> true);
    }

    @BeforeEach
    void lead() {
        Sample.found(log);
        for (NodeId node : List.of(A, B, C)) {
            log.append(new Command.OpenSession(session(node, 1)));
        }
        log.append(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.100/24"))));
        log.append(new Command.Assign("web", DEAD, TransitionReason.FIRST_ASSIGNMENT, 0));
        log.lead(true, A);
        log.raftGroup(A, B, C);
        bench.run(() -> {
            journal.writeAtOnce();
            controller.observe(log.state());
            List.of(A, B, C).forEach(this::renew);
        });
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void doesNothingWhileAllIsWell() {
        tick();
        assertThat(outbox.take()).extracting(Outgoing.Sent::message).hasOnlyElementsOfType(Message.AskLevel.class);
        tick();
        assertThat(outbox.take()).isEmpty();
        assertThat(log.takeProposed()).isEmpty();
        assertThat(controller.leading()).isTrue();
    }

    @Test
    void aLeaderThatIsCutOffStepsDownButNotAtOnce() {
        tick();
        bench.run(controller::cutOff);
        assertThat(log.stepsDown()).as("it has just been elected").isZero();
        keepAliveFor(LIVE, A);
        bench.run(controller::cutOff);
        assertThat(log.stepsDown()).isOne();
    }

    @Test
    void aLeaderThatIsCutOffStaysWhileItChangesTheVoters() {
        tick();
        keepAliveFor(LIVE, A);
        log.raftGroup(A, B, C, D);
        bench.run(controller::cutOff);
        assertThat(log.stepsDown()).isZero();
    }

    @Test
    void anIdleClusterDetectsASilentNodeJustAsQuickly() {
        untilCalm();
        renewFor(PROMISE.plusMillis(25), A, B);
        assertThat(outbox.take(Message.Close.class)).isNotEmpty();
    }

    @Test
    void pollsLessOftenInAnIdleCluster() {
        untilCalm();
        defineUnnoticed();
        renewFor(LeaderController.LOOK_AGAIN.multipliedBy(2), A, B, C);
        assertThat(log.takeProposed()).isEmpty();
        renewFor(LeaderController.LOOK_WHEN_CALM.dividedBy(2).plusMillis(25), A, B, C);
        assertThat(log.takeOnlyProposal()).hasOnlyElementsOfType(Command.Assign.class);
    }

    @Test
    void pollsFrequentlyAgainAfterALogEntry() {
        untilCalm();
        bench.run(() -> controller.observe(log.state()));
        tick();
        defineUnnoticed();
        renewFor(LeaderController.LOOK_AGAIN.plusMillis(5), A, B, C);
        assertThat(log.takeOnlyProposal()).hasOnlyElementsOfType(Command.Assign.class);
    }

    private void untilCalm() {
        tick();
        renewFor(LeaderController.CALM_AFTER, A, B, C);
        tick();
        outbox.take();
        assertThat(log.takeProposed()).isEmpty();
    }

    /** Creates work for the leader without notifying it. */
    private void defineUnnoticed() {
        log.append(new Command.SetVip("db", VipDefinition.of(VipAddress.parse("192.0.2.101/24"))));
    }

    /** Advances the time, with renewals of these nodes. Only the controller's own timers wake it. */
    private void renewFor(Duration span, NodeId... nodes) {
        pass(span, () -> List.of(nodes).forEach(this::renew));
    }

    @Test
    void doesNothingWithoutLeading() {
        log.lead(false, B);
        bench.advance(PROMISE.dividedBy(2));
        tick();
        assertThat(outbox.take()).isEmpty();
        assertThat(log.takeProposed()).isEmpty();
    }

    @Test
    void votersTakeTurnsInSucceedingTheLeader() {
        log.lead(false, B);
        tick();
        bench.run(controllerOf(C, ownVoter)::tick);
        assertThat(log.takeTurns()).containsExactly(Duration.ZERO, Duration.ofMillis(100));
    }

    @Test
    void sendsADryRunCloseShortlyBeforeItsOwnPromiseExpires() {
        tick();
        keepAliveFor(PROMISE.minus(VoterTable.AHEAD), A, B);
        assertThat(outbox.take(Message.Close.class))
                .as("a promise stretched by ρ")
                .isEmpty();
        keepAliveFor(Duration.ofMillis(25), A, B);
        assertThat(outbox.take(Message.Close.class))
                .containsOnly(new Message.Close(CLUSTER, DEAD, V3, true))
                .hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void asksInTimeWithoutATrigger() {
        keepAliveFor(LIVE, A, B, C);
        Duration halfway = PROMISE.dividedBy(2);
        bench.advance(halfway);
        bench.run(() -> List.of(A, B).forEach(this::renew));
        bench.advance(PROMISE.minus(halfway).minus(VoterTable.AHEAD));
        assertThat(outbox.take(Message.Close.class))
                .as("a promise stretched by ρ")
                .isEmpty();
        bench.advance(Duration.ofMillis(5));
        assertThat(outbox.take(Message.Close.class)).containsOnly(new Message.Close(CLUSTER, DEAD, V3, true));
    }

    @Test
    void retriesQuicklyWhileNoVoterAnswers() {
        untilAskedToClose();
        bench.advance(Duration.ofMillis(60));
        assertThat(outbox.take(Message.Close.class)).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void expiresAndReassignsInOneEntry() {
        untilAskedToClose();
        answerLevel(B);
        closeReply(B, true, CloseVerdict.CLOSED);
        assertThat(outbox.take(Message.Close.class)).contains(new Message.Close(CLUSTER, DEAD, V3, false));
        assertThat(log.takeProposed()).as("only willing so far").isEmpty();
        closeReply(B, false, CloseVerdict.CLOSED);
        assertThat(log.takeOnlyProposal())
                .containsExactly(
                        new Command.ExpireSession(DEAD, V3),
                        new Command.Assign(
                                "web", session(B, 1), TransitionReason.SESSION_EXPIRED, WALL.toEpochMilli()));
        log.commit();
        bench.run(() -> {});
        assertThat(log.state().vip("web").orElseThrow().lastHolder()).contains(B);
        assertThat(log.takeProposed()).as("all is done").isEmpty();
    }

    @Test
    void recordsAFailoversDurationInTheLog() {
        untilAskedToClose();
        answerLevel(B);
        closeReply(B, true, CloseVerdict.CLOSED);
        bench.clock.advance(Duration.ofMillis(3));
        closeReply(B, false, CloseVerdict.CLOSED);
        log.takeOnlyProposal();
        bench.clock.advance(Duration.ofMillis(5));
        log.commit();
        bench.run(() -> controller.observe(log.state()));
        bench.clock.advance(Duration.ofMillis(1));
        bench.run(() -> controller.timings().told(session(B, 1)));
        Timing took = new Timing(grantOf("web"), Duration.ofMillis(2), Optional.of(Duration.ofMillis(4)));
        bench.run(() -> controller.timings().took(B, new Message.Timings(CLUSTER, session(B, 1), List.of(took))));
        keepAliveFor(Duration.ofMillis(300), A, B);

        Command.RecordTiming kept =
                (Command.RecordTiming) log.takeOnlyProposal().getFirst();
        long closed = kept.timing().closedMillis().orElseThrow();
        assertThat(closed).as("since it asked first").isBetween(3L, 45L);
        assertThat(kept)
                .isEqualTo(new Command.RecordTiming(
                        "web",
                        took.grant(),
                        new TransitionTiming(Optional.of(closed), closed + 5, closed + 8, Optional.of(closed + 10))
                                .withDetection(kept.timing().detectionMillis())));
    }

    /** The next holder need not probe the segment: the previous holder had bound the address before it died. */
    @Test
    void aBoundAddressIsNotProbedAfterItsHolderDies() {
        untilAskedToClose();
        GrantNumber grant = grantOf("web");
        Message.Renew last = renewal(C, 1, true);
        bench.run(() -> peers.heard(
                new Message.Renew(
                        CLUSTER,
                        last.session(),
                        last.round(),
                        last.version(),
                        PROMISE,
                        true,
                        1,
                        1,
                        List.of(new Message.Holding(grant, 0x02_00_00_00_00_01L, "eth0", 0))),
                address(C),
                bench.clock.nanos() - LIVE.multipliedBy(2).toNanos()));
        closeReply(B, true, CloseVerdict.CLOSED);
        closeReply(B, false, CloseVerdict.CLOSED);

        assertThat(log.takeOnlyProposal())
                .startsWith(new Command.RecordClaim("web", grant), new Command.ExpireSession(DEAD, V3));
        log.commit();
        assertThat(log.state().vip("web").flatMap(Vip::assignment).orElseThrow().probeFirst())
                .isFalse();
    }

    @Test
    void expiresNothingOnItsOwnCloseAlone() {
        untilAskedToClose();
        closeReply(B, true, CloseVerdict.CLOSED);
        closeReply(B, false, CloseVerdict.STILL_PROMISED);
        keepAliveFor(Duration.ofMillis(200), A, B);
        assertThat(log.takeProposed()).isEmpty();
    }

    @Test
    void closesNothingItselfWhileNoMajorityWould() {
        untilAskedToClose();
        closeReply(B, true, CloseVerdict.STILL_PROMISED);
        keepAliveFor(Duration.ofMillis(200), A, B);
        assertThat(ownVoter.table().record().closedThrough()).isEmpty();
    }

    @Test
    void doesNotRepeatAPendingProposal() {
        untilAskedToClose();
        closeReply(B, true, CloseVerdict.CLOSED);
        closeReply(B, false, CloseVerdict.CLOSED);
        log.takeOnlyProposal();
        keepAliveFor(Duration.ofMillis(300), A, B);
        closeReply(B, false, CloseVerdict.CLOSED);
        assertThat(log.takeProposed()).isEmpty();
        log.fail();
        keepAliveFor(LeaderController.LOOK_AGAIN, A, B);
        assertThat(log.takeOnlyProposal()).as("and again after it failed").hasSize(2);
    }

    @Test
    void givesANewSessionTimeToRenew() {
        log.append(new Command.AddMember(D, "d", address(D)), new Command.OpenSession(session(D, 1)));
        bench.run(() -> controller.observe(log.state()));
        keepAliveFor(LIVE.minus(VoterTable.AHEAD).minusMillis(5), A, B, C);
        assertThat(outbox.take(Message.Close.class)).isEmpty();
        keepAliveFor(Duration.ofMillis(30), A, B, C);
        assertThat(outbox.take(Message.Close.class)).contains(new Message.Close(CLUSTER, session(D, 1), V3, true));
    }

    @Test
    void givesANewSessionMoreTimeOnSlowDisks() {
        log.slowDisk(Duration.ofSeconds(1));
        log.append(new Command.AddMember(D, "d", address(D)), new Command.OpenSession(session(D, 1)));
        bench.run(() -> controller.observe(log.state()));
        keepAliveFor(LIVE.plusMillis(3_900), A, B, C);
        assertThat(outbox.take(Message.Close.class)).isEmpty();
        keepAliveFor(Duration.ofMillis(200), A, B, C);
        assertThat(outbox.take(Message.Close.class)).contains(new Message.Close(CLUSTER, session(D, 1), V3, true));
    }

    @Test
    void closesNothingThatItHasNotSeenOpenInTheLog() {
        log.append(new Command.AddMember(D, "d", address(D)), new Command.OpenSession(session(D, 1)));
        keepAliveFor(LIVE.multipliedBy(2), A, B, C);
        assertThat(outbox.take(Message.Close.class)).isEmpty();
    }

    @Test
    void closesNothingDuringItsOwnQuarantine() {
        LeaseVoter restarted = new LeaseVoter(
                new VoterTable(
                        new PromisedRecord(
                                new TreeMap<>(), V3, Duration.ofMinutes(1).toNanos()),
                        bench.clock.nanos()),
                journal,
                bench.clock::nanos,
                r -> {});
        LeaderController quarantined = controllerOf(A, restarted);
        bench.run(() -> quarantined.observe(log.state()));
        bench.advance(Duration.ofSeconds(10));
        bench.run(quarantined::tick);
        assertThat(outbox.take(Message.Close.class)).isEmpty();
    }

    @Test
    void forgetsPendingExpiriesWhenItLosesLeadership() {
        untilAskedToClose();
        closeReply(B, true, CloseVerdict.CLOSED);
        log.lead(false, B);
        tick();
        log.lead(true, A);
        closeReply(B, false, CloseVerdict.CLOSED);
        assertThat(log.takeProposed()).isEmpty();
        tick();
        assertThat(outbox.take(Message.Close.class))
                .as("all begins with the question")
                .contains(new Message.Close(CLUSTER, DEAD, V3, true));
    }

    @Test
    void placesANewVipOnALiveNodeImmediately() {
        log.append(new Command.SetVip("db", VipDefinition.of(VipAddress.parse("192.0.2.101/24"))));
        tick();
        assertThat(log.takeOnlyProposal())
                .containsExactly(new Command.Assign(
                        "db", session(B, 1), TransitionReason.FIRST_ASSIGNMENT, WALL.toEpochMilli()));
    }

    @Test
    void aVipWithANamedInterfaceGoesOnlyToANodeThatHasIt() {
        log.append(new Command.SetVip(
                "db", VipDefinition.of(VipAddress.parse("192.0.2.101/24")).on(InterfaceChoice.of("vlan7"))));
        tick();
        assertThat(log.takeProposed()).as("nobody has said yet").isEmpty();
        List.of(A, B, C).forEach(node -> says(node, 1, lacksTheInterface("db")));
        tick();
        assertThat(log.takeProposed()).as("nobody has it").isEmpty();
        says(C, 2);
        tick();
        assertThat(log.takeOnlyProposal())
                .containsExactly(new Command.Assign(
                        "db", session(C, 1), TransitionReason.FIRST_ASSIGNMENT, WALL.toEpochMilli()));
    }

    @Test
    void revokesNothingForALostInterface() {
        log.append(new Command.SetVip(
                "db", VipDefinition.of(VipAddress.parse("192.0.2.101/24")).on(InterfaceChoice.of("vlan7"))));
        log.append(new Command.Assign("db", session(B, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        says(A, 1);
        says(C, 1);
        says(B, 1, lacksTheInterface("db"));
        tick();
        assertThat(log.takeProposed()).as("its holder gives it back by itself").isEmpty();
    }

    private Inability lacksTheInterface(String vip) {
        return new Inability(log.state().vip(vip).orElseThrow().number(), InabilityReason.NO_INTERFACE);
    }

    private void says(NodeId node, long sequence, Inability... inabilities) {
        long upTo = log.state().lastDefinition();
        for (Message.Abilities said :
                MessagePages.abilities(CLUSTER, session(node, 1), sequence, upTo, List.of(inabilities))) {
            peers.heard(said, bench.clock.nanos());
        }
    }

    @Test
    void placesNothingOnANodeThatFellSilent() {
        keepAliveFor(LEASE.plusMillis(5), A);
        log.append(new Command.SetVip("db", VipDefinition.of(VipAddress.parse("192.0.2.101/24"))));
        tick();
        assertThat(log.takeOnlyProposal())
                .containsExactly(new Command.Assign(
                        "db", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, WALL.toEpochMilli()));
    }

    @Test
    void tellsSilentMembersWhereTheClusterIs() {
        keepAliveFor(LIVE, A, B, C);
        assertThat(outbox.take(Message.Beacon.class)).as("nobody is silent").isEmpty();
        keepAliveFor(LIVE.plusMillis(10), A, B);
        outbox.take();
        keepAliveFor(Duration.ofMillis(500), A, B);
        List<Outgoing.Sent> beacons = outbox.take().stream()
                .filter(s -> s.message() instanceof Message.Beacon)
                .toList();
        assertThat(beacons)
                .containsExactly(new Outgoing.Sent(address(C), new Message.Beacon(CLUSTER, voters(3, A, B, C))));
    }

    @Test
    void settlesAChangeOnlyWithAMajorityOfTheFormerVoters() {
        joinD();
        bench.advance(PROMISE.multipliedBy(2));
        outbox.take();
        List.of(A, B, C, D).forEach(this::renew);
        keepAliveFor(Duration.ofMillis(110), A, B, C, D);
        assertThat(outbox.take().stream()
                        .filter(s -> s.message().equals(new Message.Settle(CLUSTER, V3)))
                        .map(Outgoing.Sent::to)
                        .toList())
                .as("D did not vote in the former set")
                .contains(address(B), address(C))
                .doesNotContain(address(D));
        assertThat(settled()).as("its own answer alone").isFalse();
        settleReply(D, V3, true);
        settleReply(B, V3, false);
        settleReply(B, new VoterSetVersion(2), true);
        assertThat(settled()).isFalse();
        settleReply(B, V3, true);
        assertThat(settled()).isTrue();
    }

    /** No lease is renewed from the notice until the change is committed. */
    @ParameterizedTest
    @CsvSource({"0, true", "300, false"})
    void anOnlyVoterRetiresItsSetInAdvanceOnlyWithFastDisks(int syncMillis, boolean retires) {
        log.slowDisk(Duration.ofMillis(syncMillis));
        for (NodeId node : List.of(B, C)) {
            VoterSet now = log.state().voters().orElseThrow();
            log.append(new Command.ChangeVoters(
                    ReconfigurationEpoch.NONE, now.version(), now.without(node).members()));
            log.append(new Command.Settled(now.version().next()));
        }
        assertThat(log.state().voters().orElseThrow().members()).containsOnlyKeys(A);
        log.commitAtOnce();

        keepAliveFor(LIVE.multipliedBy(2), A, B, C);

        assertThat(log.takeProposed().stream().flatMap(List::stream))
                .hasAtLeastOneElementOfType(Command.ChangeVoters.class);
        assertThat(!outbox.take(Message.SettleNotice.class).isEmpty()).isEqualTo(retires);
    }

    @Test
    void aSuccessorThatDidNotTakeOverIsSkippedForAWhile() {
        keepAliveFor(SuccessorChooser.NEWCOMER, A, B, C);
        holdWeb();
        keepAliveFor(Duration.ofSeconds(9), A, B, C);
        assertThat(log.heirs()).as("nobody twice").containsExactly(B, C);
        keepAliveFor(Duration.ofSeconds(3), A, B, C);
        assertThat(log.heirs()).as("each once more").containsExactly(B, C, B, C);
    }

    @Test
    void aNodeThatHasJustStartedIsNotAskedToLead() {
        holdWeb();
        keepAliveFor(SuccessorChooser.NEWCOMER.minusMillis(10), A, B, C);
        assertThat(log.heirs()).isEmpty();
        keepAliveFor(Duration.ofSeconds(1), A, B, C);
        assertThat(log.heirs()).startsWith(B);
    }

    @Test
    void aNodeThatFellSilentIsNotAskedToLead() {
        keepAliveFor(SuccessorChooser.NEWCOMER, A, B, C);
        holdWeb();
        bench.clock.advance(LEASE.plusMillis(5));
        keepAliveFor(Duration.ofSeconds(1), A, C);
        assertThat(log.heirs()).containsExactly(C);
    }

    @Test
    void aNodeThatIsStoppingIsNotAskedToLead() {
        keepAliveFor(SuccessorChooser.NEWCOMER, A, B, C);
        holdWeb();
        for (int step = 0; step < 100; step++) {
            bench.run(() -> peers.heard(renewal(B, 1, false), address(B), bench.clock.nanos()));
            keepAliveFor(Duration.ofMillis(5), A, C);
        }
        assertThat(log.heirs()).containsExactly(C);
    }

    @Test
    void aVoterThatHearsANodeWhichTheLeaderDoesNotIsAskedToLead() {
        untilAskedToClose();

        refusesFor(SuccessorChooser.HEARS_MORE);
        assertThat(log.heirs()).as("the last renewals may have been lost").isEmpty();

        refusesFor(Duration.ofSeconds(5));
        assertThat(log.heirs()).containsExactly(B);
    }

    @Test
    void refusalsWithPausesBetweenThemDoNotAddUp() {
        untilAskedToClose();

        for (int times = 0; times < 3; times++) {
            refusesFor(SuccessorChooser.HEARS_MORE.dividedBy(2));
            keepAliveFor(Duration.ofMillis(250), A, B);
        }

        assertThat(log.heirs()).isEmpty();
    }

    @Test
    void leadershipDoesNotGoBackToALeaderThatMissedANode() {
        afterALeaderMissedC();
        holdWeb();

        keepAliveFor(SuccessorChooser.NEWCOMER.plusSeconds(3), A, B, C);

        assertThat(log.heirs()).containsExactly(C);
    }

    @Test
    void leadersThatEachMissANodeTakeTurnsSlowly() {
        afterALeaderMissedC();
        keepAliveFor(LIVE, A, B);

        refusesFor(SuccessorChooser.TAKES_TURN);
        assertThat(log.heirs()).isEmpty();

        refusesFor(Duration.ofMillis(100));
        assertThat(log.heirs()).containsExactly(B);
    }

    @Test
    void takesAVipFromANodeWhoseLinkIsLossy() {
        loseEveryOtherRenewalOf(C);

        assertThat(log.takeOnlyProposal())
                .containsExactly(new Command.Revoke("web", grantOf("web"), TransitionReason.INTERFACE_LOST));
    }

    @Test
    void renewalsMissedAsAFollowerDoNotCountAsLoss() {
        log.lead(false, B);
        loseEveryOtherRenewalOf(C);
        log.lead(true, A);

        keepAliveFor(LEASE, A, B, C);

        assertThat(log.takeProposed()).isEmpty();
    }

    @Test
    void leadershipDoesNotGoToANodeWhoseLinkIsLossy() {
        loseEveryOtherRenewalOf(B);
        holdWeb();

        keepAliveFor(SuccessorChooser.NEWCOMER.plusSeconds(3), A, B, C);

        assertThat(log.heirs()).containsExactly(C);
    }

    @Test
    void aLeaderWhoseLinksAreAllLossyHandsOverOnceIfItHoldsAVip() {
        loseEveryOtherRenewalOf(B, C);
        assertThat(log.heirs()).isEmpty();
        assertThat(log.takeProposed()).as("no node is better than C").isEmpty();

        // With a VIP on each node, it has no other reason to hand over.
        for (NodeId node : List.of(A, B)) {
            String vip = "own" + node.value();
            log.append(new Command.SetVip(vip, VipDefinition.of(VipAddress.parse("192.0.2.1" + node.value() + "/24"))));
            log.append(new Command.Assign(vip, session(node, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        }
        keepAliveFor(Duration.ofSeconds(15), A, B, C);

        assertThat(log.heirs()).containsExactly(B);
    }

    private void holdWeb() {
        log.append(new Command.Release("web", grantOf("web"), DEAD, TransitionReason.NODE_STOPPING));
        log.append(new Command.Assign("web", session(A, 1), TransitionReason.NODE_STOPPING, 0));
    }

    private void loseEveryOtherRenewalOf(NodeId... lossy) {
        tick();
        for (int round = 1; round <= 64; round++) {
            for (NodeId node : List.of(B, C)) {
                Message.Renew renew =
                        new Message.Renew(CLUSTER, session(node, 1), round, V3, PROMISE, true, 1, 1, List.of());
                if (round % 2 == 0 || !List.of(lossy).contains(node)) {
                    bench.run(() -> controller.renewed(renew));
                }
            }
        }
        tick();
    }

    /** B was the leader, and failed to close C's session. Now A leads. */
    private void afterALeaderMissedC() {
        log.lead(false, B);
        pass(SuccessorChooser.HEARS_MORE, () -> {
            List.of(A, B, C).forEach(this::renew);
            controller.askedToClose(B, new Message.Close(CLUSTER, DEAD, V3, true), reply -> {});
        });
        log.lead(true, A);
    }

    /** B keeps refusing because of its promise to C's session, whose renewals A does not receive. */
    private void refusesFor(Duration span) {
        pass(span, () -> {
            List.of(A, B).forEach(this::renew);
            controller.closeAnswered(B, new Message.CloseReply(CLUSTER, DEAD, V3, true, CloseVerdict.STILL_PROMISED));
        });
    }

    private GrantNumber grantOf(String vip) {
        return log.state().vip(vip).orElseThrow().assignment().orElseThrow().grant();
    }

    @Test
    void changesTheMembershipOneStepAtATime() {
        log.append(new Command.StartRemoval(B));
        joinDAsAMember();
        assertThat(log.raftChanges()).isEmpty();
        opensAReconfiguration(1);
        assertThat(log.raftChanges()).hasSize(1);
        assertThat(log.raftChanges().getFirst()).as("first into the Raft group").containsOnlyKeys(A, B, C, D);
        keepAliveFor(Duration.ofSeconds(1), A, B, C, D);
        opensAReconfiguration(2);
        keepAliveFor(Duration.ofSeconds(1), A, B, C, D);
        assertThat(log.takeOnlyProposal())
                .as("then a voter; and nothing more while that is under way")
                .containsExactly(new Command.ChangeVoters(
                        ofTheLeader(2), V3, voters(4, A, B, C, D).members()));
    }

    @Test
    void restartsARefusedOrUnansweredReconfiguration() {
        log.append(new Command.StartRemoval(B));
        joinDAsAMember();
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.OpenReconfiguration(ofTheLeader(1)));
        bench.run(log::fail);
        keepAliveFor(Duration.ofSeconds(2), A, B, C, D);
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.OpenReconfiguration(ofTheLeader(2)));
        bench.run(() -> log.refuse(RefusalCause.STALE_RECONFIGURATION));
        keepAliveFor(Duration.ofSeconds(2), A, B, C, D);
        assertThat(log.raftChanges()).isEmpty();
        opensAReconfiguration(3);
        assertThat(log.raftChanges()).hasSize(1);
    }

    @Test
    void aLeaderThatStopsFinishesItsMembershipStepAndBeginsNoOther() {
        log.append(new Command.StartRemoval(B));
        joinDAsAMember();
        bench.run(() -> {
            var unused = controller.handOver();
        });
        keepAliveFor(Duration.ofMillis(100), A, B, C, D);
        assertThat(log.heirs()).as("not during the step").isEmpty();
        opensAReconfiguration(1);
        keepAliveFor(Duration.ofSeconds(1), A, B, C, D);
        assertThat(log.heirs()).hasSize(1);
        assertThat(log.raftChanges()).as("left to the next leader").isEmpty();
    }

    private void joinDAsAMember() {
        log.append(new Command.AddMember(D, "d", address(D)), new Command.OpenSession(session(D, 1)));
        bench.run(() -> controller.observe(log.state()));
        keepAliveFor(Duration.ofSeconds(1), A, B, C, D);
    }

    private void opensAReconfiguration(int count) {
        assertThat(log.takeOnlyProposal())
                .as("nothing that was planned before counts any more")
                .containsExactly(new Command.OpenReconfiguration(ofTheLeader(count)));
        log.commit();
        bench.run(() -> {});
    }

    private ReconfigurationEpoch ofTheLeader(int count) {
        return new ReconfigurationEpoch(log.leadership().term(), count);
    }

    /** D becomes a voter; the change has not settled. */
    private void joinD() {
        log.append(new Command.AddMember(D, "d", address(D)), new Command.OpenSession(session(D, 1)));
        TreeMap<NodeId, ClusterAddress> four =
                new TreeMap<>(voters(4, A, B, C, D).members());
        log.append(new Command.ChangeVoters(ReconfigurationEpoch.NONE, V3, four));
        log.raftGroup(A, B, C, D);
        bench.run(() -> controller.observe(log.state()));
    }

    private boolean settled() {
        return log.takeProposed().stream()
                .flatMap(List::stream)
                .anyMatch(new Command.Settled(new VoterSetVersion(4))::equals);
    }

    /** C stays silent until A sends a dry run of closing its session. A itself would agree. */
    private void untilAskedToClose() {
        tick();
        keepAliveFor(PROMISE.plusMillis(25), A, B);
        assertThat(outbox.take(Message.Close.class)).isNotEmpty();
        assertThat(log.takeProposed()).isEmpty();
    }

    private void renew(NodeId node) {
        Message.Renew renew = renewal(node, 1, true);
        peers.heard(renew, address(node), bench.clock.nanos());
        ownVoter.renew(
                new Message.Renew(
                        CLUSTER,
                        renew.session(),
                        1,
                        log.state().voters().orElseThrow().version(),
                        PROMISE,
                        true,
                        1,
                        1,
                        List.of()),
                new Knowledge(node, 1, Optional.empty(), voters(3, A, B, C), MemberState.MEMBER, 1, List.of()),
                reply -> {});
    }

    /** Lets time pass, with ticks and with renewals of these nodes alone. */
    private void keepAliveFor(Duration span, NodeId... nodes) {
        pass(span, () -> {
            List.of(nodes).forEach(this::renew);
            controller.tick();
        });
    }

    private void pass(Duration span, Runnable eachStep) {
        Duration left = span;
        Duration step = Duration.ofMillis(5);
        while (left.isPositive()) {
            bench.clock.advance(left.compareTo(step) < 0 ? left : step);
            left = left.minus(step);
            bench.run(eachStep);
        }
    }

    private void tick() {
        bench.run(controller::tick);
    }

    private void answerLevel(NodeId member) {
        bench.run(() -> controller.levelAnswered(
                member, new Message.LevelReply(CLUSTER, 1, FeatureLevel.NEWEST, FeatureLevel.NEWEST, false)));
    }

    private void closeReply(NodeId voter, boolean dryRun, CloseVerdict verdict) {
        bench.run(() -> controller.closeAnswered(voter, new Message.CloseReply(CLUSTER, DEAD, V3, dryRun, verdict)));
    }

    private void settleReply(NodeId voter, VoterSetVersion version, boolean settled) {
        bench.run(() -> controller.settleAnswered(voter, new Message.SettleReply(CLUSTER, version, settled)));
    }
}
