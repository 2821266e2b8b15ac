package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.again;
import static dev.quorumvip.agent.raft.TestPeer.elect;
import static dev.quorumvip.agent.raft.TestPeer.eventually;
import static dev.quorumvip.agent.raft.TestPeer.founder;
import static dev.quorumvip.agent.raft.TestPeer.grow;
import static dev.quorumvip.agent.raft.TestPeer.joiner;
import static dev.quorumvip.agent.raft.TestPeer.leaderOf;
import static dev.quorumvip.agent.raft.TestPeer.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.LeaderRefusedException;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.agent.runtime.log.RaftChangeException;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class RatisConsensusTest {
    /** A Ratis injection point: after entries have arrived at a follower, and before it appends them. */
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

    /** The injection point for a request to take over leadership. */
    private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";

    private static final Outcome ACCEPTED = new Outcome.Accepted();

    private final Path directory;
    private final List<TestPeer> open = new ArrayList<>();

    RatisConsensusTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closeAll() throws Exception {
        TestPeer.closeAll(open);
    }

    private Path dir(long id) {
        return directory.resolve("n" + id);
    }

    private TestPeer opened(TestPeer peer) {
        open.add(peer);
        return peer;
    }

    private TestPeer newFounder() throws Exception {
        return newFounder(TestPeer.TIMING);
    }

    private TestPeer newFounder(RatisConfig.Timing timing) throws Exception {
        TestPeer one = opened(TestPeer.timed(timing, 1, dir(1), RatisConfig.Start.FOUND));
        one.foundCluster();
        return one;
    }

    private static Command.SetVip vip(String name, int last) {
        return new Command.SetVip(
                name, VipDefinition.of(VipAddress.parse("192.0." + (2 + last / 200) + "." + (1 + last % 200) + "/24")));
    }

    @TestConcurrently
    void founderCommitsABatchInOrderAndNotifiesItsListener() throws Exception {
        TestPeer one = opened(founder(1, dir(1)));

        assertThat(one.leads()).isTrue();
        assertThat(one.propose(one.found(), vip("a", 1), vip("b", 1)))
                .containsExactly(ACCEPTED, ACCEPTED, new Outcome.Refused(RefusalCause.ADDRESS_IN_USE));
        assertThat(one.consensus.applied().state().vips()).containsOnlyKeys("a");
        assertThat(one.applied).isEqualTo(one.consensus.applied());
        assertThat(one.told.leading()).isTrue();
        assertThat(one.told.leader()).isEqualTo(one.id);
        assertThat(one.consensus.raftMembers()).isEqualTo(members(one));
    }

    @TestConcurrently
    void aFollowersProposalHasTheLeadersTimeOnAllPeers() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        grow(one, two);
        one.entryTime = Optional.of(Instant.ofEpochMilli(1_234));

        assertThat(two.propose(vip("a", 1))).containsExactly(ACCEPTED);

        for (TestPeer peer : List.of(one, two)) {
            eventually(
                    "the entry is applied with its time",
                    () -> peer.applied.at().equals(one.entryTime));
            assertThat(peer.applied.state().vips()).containsOnlyKeys("a");
        }
    }

    @TestConcurrently
    void reportsEachEntrySeparatelyWithThePreviousState() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        grow(one, two);
        for (int i = 1; i <= 10; i++) {
            one.propose(vip("v" + i, i), vip("w" + i, 100 + i));
        }
        eventually("both are told of all", () -> one.steps.size() >= 11 && two.steps.size() >= 11);

        for (TestPeer peer : List.of(one, two)) {
            assertThat(peer.restored).isEmpty();
            assertThat(peer.steps).hasSize(11);
            for (int i = 1; i < peer.steps.size(); i++) {
                assertThat(peer.steps.get(i).before())
                        .isSameAs(peer.steps.get(i - 1).now().state());
                assertThat(peer.steps.get(i).now().state().vips()).hasSize(2 * i);
            }
        }
        assertThat(two.steps).isEqualTo(one.steps);
    }

    @TestConcurrently
    void addsWaitingPeersAndReplicatesTheStateToThem() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        assertThat(two.consensus.applied().state().founded()).isFalse();

        grow(one, two, three);
        assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);

        eventually("the followers apply it", () -> two.hasVip("a") && three.hasVip("a"));
        eventually(
                "all know the peers",
                () -> List.of(one, two, three).stream()
                        .allMatch(p -> p.consensus.raftMembers().equals(members(one, two, three))));
        eventually(
                "all are told who leads, and only that one that it does",
                () -> Stream.of(one, two, three)
                        .allMatch(p -> one.id.equals(p.told.leader()) && p.told.leading() == (p == one)));
    }

    @TestConcurrently
    void proposalsAndQuestionsReachTheLeaderFromFollowersAndFromPeersOutsideTheGroup() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer outside = opened(joiner(9, dir(9), one));
        grow(one, two);

        assertThat(two.propose(vip("a", 1))).containsExactly(ACCEPTED);
        assertThat(outside.propose(vip("b", 2))).containsExactly(ACCEPTED);
        byte[] answer = outside.consensus
                .query("hello".getBytes(StandardCharsets.UTF_8))
                .get(60, TimeUnit.SECONDS);
        assertThat(new String(answer, StandardCharsets.UTF_8)).isEqualTo("1 heard hello");
        assertThat(outside.consensus.applied().state().founded()).isFalse();
        eventually("both apply it", () -> one.hasVip("b") && two.hasVip("b"));
    }

    @TestConcurrently
    void aProposalThatTheLeadersListenerVetoesIsNotAppended() throws Exception {
        TestPeer one = newFounder();
        TestPeer outsider = opened(joiner(2, dir(2), one));
        one.objection = Optional.of("a test objects");
        for (TestPeer peer : List.of(one, outsider)) {
            assertThat(peer.consensus.propose(List.of(vip("a", 1))))
                    .failsWithin(Duration.ofSeconds(60))
                    .withThrowableOfType(ExecutionException.class)
                    .havingCause()
                    .isInstanceOf(LeaderRefusedException.class)
                    .withMessage("the leader refused: a test objects");
        }
        one.objection = Optional.empty();
        assertThat(outsider.propose(vip("b", 1))).containsExactly(ACCEPTED);
        assertThat(one.consensus.applied().state().vips()).containsOnlyKeys("b");
    }

    @TestConcurrently
    void allPeersFindTheNewLeaderAfterTheOldOneIsGone() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        TestPeer outside = opened(joiner(9, dir(9), one));
        grow(one, two, three);
        assertThat(outside.propose(vip("a", 1))).containsExactly(ACCEPTED);
        outside.consensus.useVoters(members(one, two, three));

        one.close();

        TestPeer leader = elect(two, three);
        TestPeer follower = leader == two ? three : two;
        assertThat(follower.propose(vip("b", 2))).containsExactly(ACCEPTED);
        assertThat(outside.propose(vip("c", 3))).containsExactly(ACCEPTED);
        eventually("the leader has them all", () -> leader.hasVip("a") && leader.hasVip("b") && leader.hasVip("c"));
    }

    @TestConcurrently
    void withoutAMajorityProposalsFailInTimeAndTheLeaderStepsDown() throws Exception {
        List<TestPeer> both = restlessPair();
        TestPeer leader = leaderOf(both.getFirst(), both.getLast());

        both.stream().filter(peer -> peer != leader).forEach(TestPeer::close);

        assertThatThrownBy(() -> leader.propose(vip("b", 2)))
                .cause()
                .isInstanceOf(NoQuorumException.class)
                .hasMessageContaining("timed out after 1000 ms");
        eventually("it leads no more", () -> !leader.told.leading());
        assertThat(leader.failure).isNotDone();
    }

    /** Two peers that have committed the VIP "a", and were then restarted with Raft's own time-outs. */
    private List<TestPeer> restlessPair() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        grow(one, two);
        assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
        TestPeer.closeAll(List.of(one, two));

        TestPeer oneAgain = opened(again(one, dir(1), TestPeer.RESTLESS));
        assertThat(oneAgain.consensus.raftMembers()).isEqualTo(members(one, two));
        return List.of(oneAgain, opened(again(two, dir(2), TestPeer.RESTLESS)));
    }

    @TestConcurrently
    void tooManyProposalsAtOnceFailFast() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        grow(one, two);
        two.close();

        List<CompletableFuture<List<Outcome>>> waiting = proposeAsManyAsFit(one);

        assertThat(one.consensus.propose(List.of(vip("b", 2))))
                .isCompletedExceptionally()
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("256 requests are already waiting");
        opened(again(two, dir(2)));
        assertThat(waiting).allSatisfy(f -> assertThat(f).succeedsWithin(TestPeer.LIMIT));
        assertThat(one.propose(vip("c", 3))).containsExactly(ACCEPTED);
    }

    @TestConcurrently
    void proposalsThatFailedMakeRoomForOthers() throws Exception {
        TestPeer alone = opened(TestPeer.timed(TestPeer.IMPATIENT, 1, dir(1), RatisConfig.Start.JOIN));

        assertThat(proposeAsManyAsFit(alone)).allSatisfy(f -> assertThat(f).failsWithin(TestPeer.LIMIT));

        assertThatThrownBy(() -> alone.propose(vip("b", 2))).hasMessageContaining("timed out");
    }

    private static List<CompletableFuture<List<Outcome>>> proposeAsManyAsFit(TestPeer peer) {
        return Stream.generate(() -> peer.consensus.propose(List.of(vip("a", 1))))
                .limit(LeaderCalls.IN_FLIGHT_MAX)
                .toList();
    }

    @TestConcurrently
    void entriesAreAppliedAfterASignalThatIsNotLost() throws Exception {
        newFounder();
        eventually(
                "the thread waits for it",
                () -> Thread.getAllStackTraces().values().stream()
                        .flatMap(Arrays::stream)
                        .anyMatch(frame -> frame.getClassName().endsWith("$KeptSignal")));
    }

    @TestConcurrently
    void afterARestartThePeersElectALeaderAndHaveTheirState() throws Exception {
        List<TestPeer> both = restlessPair();

        leaderOf(both.getFirst(), both.getLast());
        eventually("both have it again", () -> both.stream().allMatch(peer -> peer.hasVip("a")));
    }

    @TestConcurrently
    void reportsEarlierEntriesAfterStartingFromASnapshot() throws Exception {
        TestPeer one = newFounder();
        for (int i = 1; i <= 25; i++) {
            one.propose(vip("v" + i, i));
        }
        eventually("a quiet log gets a snapshot", one::hasSnapshot);
        one.close();

        TestPeer again = opened(again(one, dir(1)));
        assertThat(again.restored).hasSize(1);
        assertThat(again.steps).isEmpty();
        List<TestPeer.Step> earlier = new ArrayList<>();
        assertThat(again.consensus.applyEarlier((before, now) -> earlier.add(new TestPeer.Step(before, now))))
                .as("nothing is missing")
                .isEqualTo(-1);
        assertThat(earlier).isEqualTo(one.steps);
    }

    @TestConcurrently
    void aRestartedFounderKeepsItsLog() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        grow(one, two);
        one.close();
        two.close();

        TestPeer again = opened(TestPeer.started(1, dir(1), one.member, RatisConfig.Start.FOUND, new TreeMap<>()));

        assertThat(again.consensus.raftMembers()).isEqualTo(members(one, two));
        assertThat(again.leads()).isFalse();
    }

    @TestConcurrently
    void logStaysSmallAndALaggingFollowerIsSentASnapshot() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);
        three.close();

        int batchSize = 25;
        List<CompletableFuture<List<Outcome>>> batch = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            int first = 5 * (i % 20);
            batch.add(one.consensus.propose(IntStream.range(first, first + 5)
                    .<Command>mapToObj(number -> vip("v" + number, number))
                    .toList()));
            if (batch.size() == batchSize) {
                CompletableFuture.allOf(batch.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
                batch.clear();
                // A peer that falls behind applies all that it has missed before its next snapshot. It may then have no
                // snapshot old enough to tell earlier entries from.
                int allButTheLastBatch = i - batchSize;
                eventually("the follower keeps up", () -> two.applied.index() >= allButTheLastBatch);
            }
        }
        eventually("the follower has all", () -> two.applied.index() >= 2_000);

        // Ratis deletes old log segments a moment after each snapshot. Up to 1,000 entries of 1.7 kB may stay: 750 that
        // it always keeps, 100 written since the last snapshot, and 150 more because it deletes only whole segments.
        // Ten snapshots of 50 kB stay too.
        long limit = 2_300_000;
        eventually("the logs are small", () -> bytesBelow(dir(1)) < limit && bytesBelow(dir(2)) < limit);
        TestPeer back = opened(again(three, dir(3)));
        eventually(
                "the one that was away has all",
                () -> back.consensus
                        .applied()
                        .state()
                        .equals(one.consensus.applied().state()));
        eventually("and not one by one", () -> !back.restored.isEmpty());
        assertThat(one.propose(vip("last", 200))).containsExactly(ACCEPTED);
        eventually("and goes on applying", () -> back.hasVip("last"));
        assertThat(back.failure).isNotDone();

        back.close();
        TestPeer restarted = opened(again(three, dir(3)));
        eventually("and has it after a restart", () -> restarted.hasVip("last"));

        two.close();
        TestPeer follower = opened(again(two, dir(2)));
        List<TestPeer.Step> earlier = new ArrayList<>();
        long after = follower.consensus.applyEarlier((before, now) -> earlier.add(new TestPeer.Step(before, now)));
        Applied restored = follower.restored.getFirst();
        assertThat(after).as("older entries are deleted").isBetween(0L, restored.index() - 500);
        assertThat(earlier)
                .as("and the rest is told again")
                .isEqualTo(two.steps.stream()
                        .filter(step -> step.now().index() > after && step.now().index() <= restored.index())
                        .toList());
    }

    /** Ignores files that are deleted during the scan. */
    private static long bytesBelow(Path directory) {
        AtomicLong bytes = new AtomicLong();
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    bytes.addAndGet(attributes.size());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                    if (e instanceof NoSuchFileException) {
                        return FileVisitResult.CONTINUE;
                    }
                    throw e;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.get();
    }

    @TestConcurrently
    void removedPeerIsNotifiedAndReturnsUnderANewIncarnation() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);

        one.change(members(one, two));

        // If it has not received its removal, it asks for votes and is told.
        eventually("it knows", () -> {
            three.consensus.heard(one.id, one.id, 0);
            three.consensus.succeed(Duration.ZERO);
            return three.removed.isDone();
        });
        assertThat(three.failure).isNotDone();
        assertThat(three.propose(vip("a", 1))).containsExactly(ACCEPTED);
        three.close();
        RaftMember next = new RaftMember(three.member.address(), 2);
        TestPeer back = opened(TestPeer.started(3, dir(3), next, RatisConfig.Start.JOIN, members(one, two)));
        assertThat(dir(3).resolve("1")).doesNotExist();
        one.change(members(one, two, back));
        eventually("it has the state", () -> back.hasVip("a"));
        eventually(
                "it knows itself a member",
                () -> next.equals(back.consensus.raftMembers().get(new NodeId(3))));
    }

    @TestConcurrently
    void aPeerThatStopsDuringItsRemovalIsNotifiedAfterItsRestart() throws Exception {
        TestPeer one = newFounder();
        // No other test has this node, so no other test's follower waits.
        TestPeer two = opened(joiner(22, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);

        // Once the others have committed the entry, the leader sends nothing more to this peer. So they wait for it.
        LocalPeer leaving = three.consensus.localPeer();
        CodeInjectionForTesting.put(APPEND_ENTRIES, (follower, leader, request) -> {
            if (two.consensus.localPeer().id().equals(follower)) {
                eventually("it has the entry", leaving::wasRemoved);
            }
            return true;
        });
        try {
            one.change(members(one, two));
        } finally {
            CodeInjectionForTesting.remove(APPEND_ENTRIES);
        }
        assertThat(leaving.wasRemoved()).isTrue();
        three.close();
        assertThat(three.removed).isNotDone();
        TestPeer back = opened(TestPeer.again(three, dir(3)));

        eventually("it has been told", () -> {
            back.consensus.heard(one.id, one.id, 0);
            return back.removed.isDone();
        });
        assertThat(back.failure).isNotDone();
    }

    @TestConcurrently
    void aRemovedLeaderIsNotified() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);

        one.change(members(two, three));

        one.removed.get(60, TimeUnit.SECONDS);
        elect(two, three);
        assertThat(two.propose(vip("a", 1))).containsExactly(ACCEPTED);
    }

    @TestConcurrently
    void aPeerThatIsAloneWaitsForNobody() throws Exception {
        TestPeer one = opened(founder(1, dir(1)));
        assertThat(one.leads()).isTrue();
        one.close();

        eventually("it leads again", opened(again(one, dir(1)))::leads);
    }

    @TestConcurrently
    void aVoterTakesOverOnlyFromASilentLeader() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);
        eventually(
                "two has the whole log",
                () -> two.consensus.raftMembers().equals(members(one, two, three))
                        && log(two).getNextIndex() == log(one).getNextIndex());
        eventually(
                "one leads, and is heard",
                () -> two.consensus.succeed(Duration.ofHours(1)).compareTo(Duration.ofHours(1)) > 0);
        assertThat(one.leads()).isTrue();

        one.close();

        eventually("two leads", () -> {
            two.consensus.succeed(Duration.ZERO);
            return two.leads();
        });
        assertThat(two.propose(vip("a", 1))).containsExactly(ACCEPTED);
    }

    @TestConcurrently
    void leadershipIsHandedOver() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);

        one.handOver(two);

        assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
        assertThatThrownBy(() -> one.consensus.transferLeadership(three.id).get(60, TimeUnit.SECONDS))
                .cause()
                .isInstanceOfSatisfying(
                        RaftChangeException.class,
                        e -> assertThat(e.reason()).isEqualTo(RaftChangeException.Reason.NOT_LEADER));
    }

    /** Peer two is reachable only through the relay. Peers one and three are the majority. */
    private TcpRelay relayTo(TestPeer two, TestPeer one, TestPeer three) throws Exception {
        TcpRelay relay = new TcpRelay(two.member.address());
        SortedMap<NodeId, RaftMember> members = through(relay, one, two);
        one.change(members);
        members.put(three.id, three.member);
        one.change(members);
        return relay;
    }

    /** Its connection stays open meanwhile, because closing it would lose the answer. */
    @TestConcurrently
    void aNewPeerMayTakeItsTimeToAnswer() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        try (TcpRelay relay = new TcpRelay(two.member.address())) {
            relay.holdAnswers();
            CompletableFuture<Void> change = one.consensus.changeRaftMembers(through(relay, one, two));
            eventually("it has the state", () -> two.consensus.applied().state().founded());
            Thread.sleep(5_000);

            relay.release();

            change.get(60, TimeUnit.SECONDS);
        }
    }

    @TestConcurrently
    void aNewPeerWhoseAnswerWasLostIsAskedAgain() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        try (TcpRelay relay = new TcpRelay(two.member.address())) {
            relay.holdAnswers();
            CompletableFuture<Void> change = one.consensus.changeRaftMembers(through(relay, one, two));
            eventually("it has the state", () -> two.consensus.applied().state().founded());

            relay.loseAnswers();

            change.get(60, TimeUnit.SECONDS);
        }
    }

    private static SortedMap<NodeId, RaftMember> through(TcpRelay relay, TestPeer one, TestPeer two) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>(members(one));
        members.put(two.id, new RaftMember(relay.address(), two.member.incarnation()));
        return members;
    }

    @TestConcurrently
    void nobodyWaitsForAFormerLeaderThatIsCutOff() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        try (TcpRelay relay = relayTo(two, one, three)) {
            one.handOver(two);
            assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
            two.handOver(three);
            eventually("one knows who leads", () -> three.id.equals(one.told.leader()));

            relay.cut();

            assertThat(one.propose(vip("b", 2))).containsExactly(ACCEPTED);
        }
    }

    @TestConcurrently
    void aPeerThatIsReachableAgainCatchesUpOverNewConnections() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        try (TcpRelay relay = relayTo(two, one, three)) {
            relay.cut();
            assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
            assertThat(two.hasVip("a")).isFalse();

            relay.heal();
            one.consensus.reachableAgain(two.id);
            three.consensus.reachableAgain(two.id);

            eventually("it has what it missed", () -> two.hasVip("a"));
        }
    }

    @TestConcurrently
    void aSuccessorThatIsDeadDoesNotStopTheLog() throws Exception {
        TestPeer one = newFounder(TestPeer.givingUpTransfers());
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, two, three);
        three.close();

        assertThatThrownBy(() -> one.handOver(three)).cause().isInstanceOf(RaftChangeException.class);

        eventually("it steps down", () -> !one.leads());
        elect(one, two);
        assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
    }

    /**
     * With one more entry in the former leader's log, the successor could not win, and would block the former leader.
     */
    @TestConcurrently
    void aLeaderTakesNoEntryWhileItsSuccessorMayStillAskForVotes() throws Exception {
        TestPeer one = newFounder(TestPeer.givingUpTransfers());
        // No other test has this node, so no other test's successor is late.
        TestPeer late = opened(joiner(23, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));
        grow(one, late, three);
        three.close();
        long next = log(one).getNextIndex();
        CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
        CodeInjectionForTesting.put(
                START_ELECTION,
                (peer, leader, request) -> late.consensus.localPeer().id().equals(peer) && goesOn.join());
        try {
            assertThatThrownBy(() -> one.handOver(late)).cause().isInstanceOf(RaftChangeException.class);

            eventually("it steps down", () -> !one.leads());
            assertThat(one.submit(vip("a", 1)).isSuccess()).isFalse();
            assertThat(log(one).getNextIndex()).isEqualTo(next);
        } finally {
            goesOn.complete(true);
            CodeInjectionForTesting.remove(START_ELECTION);
        }

        elect(one, late);
        assertThat(one.propose(vip("a", 1))).containsExactly(ACCEPTED);
    }

    private static RaftLog log(TestPeer peer) {
        return peer.consensus.localPeer().division().getRaftLog();
    }

    @TestConcurrently
    void unsafePeerChangesAreRefused() throws Exception {
        TestPeer one = newFounder();
        TestPeer two = opened(joiner(2, dir(2), one));
        TestPeer three = opened(joiner(3, dir(3), one));

        assertThatThrownBy(() -> one.consensus
                        .changeRaftMembers(members(one, two, three))
                        .get(60, TimeUnit.SECONDS))
                .cause()
                .isInstanceOf(RaftChangeException.class)
                .hasFieldOrPropertyWithValue("reason", RaftChangeException.Reason.REFUSED)
                .hasMessageContaining("only one Raft peer can change at a time");
        assertThatThrownBy(() -> two.consensus.changeRaftMembers(members(two)).get(60, TimeUnit.SECONDS))
                .cause()
                .isInstanceOf(RaftChangeException.class)
                .hasFieldOrPropertyWithValue("reason", RaftChangeException.Reason.NOT_LEADER);
        assertThatThrownBy(() -> one.consensus.transferLeadership(three.id).get(60, TimeUnit.SECONDS))
                .cause()
                .isInstanceOf(RaftChangeException.class)
                .hasFieldOrPropertyWithValue("reason", RaftChangeException.Reason.REFUSED);
    }

    @TestConcurrently
    void anInvalidProposalIsNotSent() throws Exception {
        TestPeer one = newFounder();

        assertThat(one.consensus.propose(List.of()))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IllegalArgumentException.class);
        List<Command> huge = java.util.Collections.nCopies(20_000, vip("a", 1));
        assertThat(one.consensus.propose(huge))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(IllegalArgumentException.class);
        assertThat(one.consensus.propose(huge.subList(0, 300))).succeedsWithin(Duration.ofSeconds(60));
        assertThat(one.consensus.applied().state().vips()).containsOnlyKeys("a");
    }

    @TestConcurrently
    void closedConsensusAnswersAtOnce() throws Exception {
        TestPeer one = newFounder();
        one.close();
        one.close();

        assertThat(one.consensus.propose(List.of(vip("a", 1))))
                .failsWithin(Duration.ZERO)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(NoQuorumException.class);
        assertThat(one.failure).isNotDone();
    }
}
