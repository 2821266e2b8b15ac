package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.eventually;
import static dev.quorumvip.agent.raft.TestPeer.leaderOf;
import static dev.quorumvip.agent.raft.TestPeer.members;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.raft.RatisConfig.Start;
import dev.quorumvip.agent.raft.RatisConfig.Timing;
import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The leader fails while it adds or removes a peer, and the others elect the next one. Each test plays the failed leader, and
 * gives real peers the logs that such a failure leaves.
 */
@Timeout(120)
class InterruptedChangeTest {
    private static final Timing BALANCED = Timing.forLease(Duration.ofMillis(500));

    /** The last entry that a peer has received. A change appends the joint configuration, and the new one once that is committed. */
    private enum Has {
        OLD,
        JOINT,
        NEW
    }

    private final Path directory;
    private final List<TestPeer> peers = new ArrayList<>();
    private List<LogEntryProto> log = List.of();

    InterruptedChangeTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() throws Exception {
        TestPeer.closeAll(peers);
    }

    @TestConcurrently
    void aSecondPeerThatRestartsWithTheJointConfigurationVotes() throws Exception {
        TestPeer first = start();
        TestPeer added = start();
        change(List.of(first), List.of(first, added));
        give(first, Has.NEW);
        give(added, Has.JOINT);

        completes(restart(first), restart(added));
    }

    @TestConcurrently
    void aSecondPeerWaitsForTheJointConfiguration() throws Exception {
        TestPeer first = start();
        TestPeer added = start();
        change(List.of(first), List.of(first, added));
        give(first, Has.JOINT);
        confirm(added, Has.OLD);
        awaitTimeout(added);

        completes(restart(first), added);
    }

    @TestConcurrently
    void aThirdPeerVotesBeforeItKnowsThatItWasAdded() throws Exception {
        TestPeer dead = start();
        TestPeer second = start();
        TestPeer added = start();
        change(List.of(dead, second), List.of(dead, second, added));
        stop(dead);
        give(second, Has.NEW);
        give(added, Has.OLD);

        assertThat(leaderOf(restart(second), added).consensus.localPeer().peers())
                .hasSize(3);
    }

    @TestConcurrently
    void oneOfTwoPeersKeepsItsVoteUntilItsRemovalIsCommitted() throws Exception {
        TestPeer stays = start();
        TestPeer leaves = start();
        change(List.of(stays, leaves), List.of(stays));
        give(stays, Has.JOINT);
        confirm(leaves, Has.JOINT);
        awaitTimeout(leaves);
        assertThat(leaves.consensus.localPeer().leadership().leader()).isNull();

        completes(restart(stays));
    }

    @TestConcurrently
    void oneOfTwoPeersVotesAfterARestartDuringItsRemoval() throws Exception {
        TestPeer stays = start();
        TestPeer leaves = start();
        change(List.of(stays, leaves), List.of(stays));
        give(stays, Has.JOINT);
        give(leaves, Has.JOINT);
        restart(leaves);

        completes(restart(stays));
    }

    @TestConcurrently
    void oneOfFourPeersKeepsItsVoteUntilItsRemovalIsCommitted() throws Exception {
        TestPeer dead = start();
        TestPeer second = start();
        TestPeer third = start();
        TestPeer leaves = start();
        change(List.of(dead, second, third, leaves), List.of(dead, second, third));
        stop(dead);
        give(second, Has.JOINT);
        give(third, Has.JOINT);
        confirm(leaves, Has.JOINT);
        awaitTimeout(leaves);

        TestPeer[] rest = {restart(second), restart(third)};

        eventually("the change is committed", () -> isStable(leaderOf(rest)));
    }

    /** Otherwise a crash of the leader would leave the longest log with a peer that cannot lead. */
    @TestConcurrently
    void oneOfTwoPeersLearnsOfItsRemovalOnlyWhenTheLeaderHasWrittenIt() throws Exception {
        TestPeer stays = opened(TestPeer.founder(1, dir(1)));
        TestPeer leaves = opened(TestPeer.joiner(2, dir(2), stays));
        TestPeer.grow(stays, leaves);

        CompletableFuture<Void> removal =
                writesBeforeSending(stays, leaves, index -> stays.consensus.changeRaftMembers(members(stays)));

        assertThat(removal).succeedsWithin(TestPeer.LIMIT);
        eventually("it has left", leaves.consensus::hasLeftGroup);
    }

    /** Ratis appends the joint configuration before it adopts it, and the sender may run in between. */
    @TestConcurrently
    void aRemovalIsWrittenFirstEvenIfTheLeaderHasNotAdoptedItYet() throws Exception {
        TestPeer stays = opened(TestPeer.founder(1, dir(1)));
        TestPeer leaves = opened(TestPeer.joiner(2, dir(2), stays));
        TestPeer.grow(stays, leaves);
        LogEntryProto.Builder joint = configuration(Has.JOINT, List.of(stays), List.of(stays, leaves)).toBuilder()
                .setTerm(termOf(stays));

        CompletableFuture<Long> written = writesBeforeSending(
                stays,
                leaves,
                index -> logOf(stays).appendEntry(joint.setIndex(index).build()));

        assertThat(written).succeedsWithin(TestPeer.LIMIT);
    }

    /** The next leader begins with the new configuration, but keeps its sender for the removed peer. */
    @TestConcurrently
    void theNextLeaderSendsARemovedPeerOnlyWhatItHasWritten() throws Exception {
        TestPeer failed = start();
        TestPeer leaves = start();
        failDuringRemoval(failed, leaves);
        TestPeer stays = TestPeer.elect(opened(TestPeer.again(failed, dir(failed.id.value()), TestPeer.TIMING)));

        var proposal = writesBeforeSending(stays, leaves, index -> stays.consensus.propose(List.of(stays.found())));

        assertThat(proposal).succeedsWithin(TestPeer.LIMIT);
    }

    @TestConcurrently
    void aRemovedPeerGivesUpOnlyIfALeaderIsStillHeardAfterTheWait() throws Exception {
        TestPeer stays = start();
        TestPeer leaves = start();
        change(List.of(stays, leaves), List.of(stays));
        confirm(leaves, Has.JOINT);
        LeftBehind left = new LeftBehind(leaves.consensus.localPeer());
        long minute = Duration.ofMinutes(1).toNanos();
        assertThat(left.look(0)).isFalse();

        left.otherLeads();
        assertThat(left.look(1)).isFalse();
        assertThat(left.look(minute)).as("the leader may have failed").isFalse();

        left.otherLeads();
        assertThat(left.look(minute + 1)).isTrue();
    }

    /** A stopping agent discards the log of a peer that has left. The leader may be about to count on this one. */
    @TestConcurrently
    void aPeerThatIsBeingAddedHasNotLeftTheGroup() throws Exception {
        TestPeer first = start();
        TestPeer added = start();
        change(List.of(first), List.of(first, added));

        give(added, Has.OLD);

        assertThat(added.consensus.hasLeftGroup()).isFalse();
    }

    @TestConcurrently
    void aRemovedPeerIsAddedAgainWithItsLog() throws Exception {
        TestPeer stays = opened(TestPeer.founder(1, dir(1)));
        TestPeer leaves = opened(TestPeer.joiner(2, dir(2), stays));
        TestPeer.grow(stays, leaves);
        stays.change(members(stays));

        stays.change(members(stays, leaves));

        completes(stays, leaves);
    }

    @TestConcurrently
    void theNextLeaderBeginsANewTermIfItsSenderForARemovedPeerBlocksAChange() throws Exception {
        TestPeer failed = start();
        TestPeer leaves = start();
        failDuringRemoval(failed, leaves);
        TestPeer stays = opened(TestPeer.again(failed, dir(failed.id.value())));

        long term = failsToAddAgain(stays, leaves);

        eventually("it leads in a new term", () -> termOf(stays) > term && stays.leads());
    }

    /** The leader has no timeouts here, because a follower that stalls would make it step down during the change. */
    @TestConcurrently
    void aPeerIsAddedAgainAfterTheNextLeaderHasCompletedItsRemoval() throws Exception {
        TestPeer failed = start();
        TestPeer leaves = start();
        failDuringRemoval(failed, leaves);
        TestPeer stays = TestPeer.elect(opened(TestPeer.again(failed, dir(failed.id.value()), TestPeer.TIMING)));
        long term = failsToAddAgain(stays, leaves);
        eventually("it leads in a new term", () -> termOf(TestPeer.elect(stays)) > term);

        stays.change(members(stays, leaves));

        completes(stays, leaves);
    }

    private void failDuringRemoval(TestPeer leader, TestPeer leaves) throws Exception {
        change(List.of(leader, leaves), List.of(leader));
        give(leader, Has.JOINT);
        confirm(leaves, Has.JOINT);
        awaitTimeout(leaves);
        stop(leader);
    }

    /** Waits until the removal is complete, and tries to undo it. Returns the term in which that failed. */
    private long failsToAddAgain(TestPeer stays, TestPeer leaves) {
        completes(stays);
        long term = termOf(stays);
        assertThat(stays.consensus.changeRaftMembers(members(stays, leaves)))
                .as("Ratis has kept its sender for the removed peer")
                .failsWithin(TestPeer.LIMIT)
                .withThrowableThat()
                .withMessageContaining("Found duplicated element");
        return term;
    }

    private static long termOf(TestPeer peer) {
        return peer.consensus.localPeer().info().getCurrentTerm();
    }

    /** Has the leader append an entry while its disk is slow, and checks that the follower does not get it early. */
    private static <T> T writesBeforeSending(TestPeer leader, TestPeer follower, LongFunction<T> append) {
        long index = logOf(leader).getNextIndex();
        leader.disk.delayBy(Duration.ofSeconds(1));
        T result = append.apply(index);
        eventually("the follower has the entry", () -> logOf(follower).getNextIndex() > index);
        assertThat(logOf(leader).getFlushIndex()).isGreaterThanOrEqualTo(index);
        leader.disk.delayBy(Duration.ZERO);
        return result;
    }

    private void change(List<TestPeer> from, List<TestPeer> to) {
        log = List.of(
                configuration(Has.OLD, from, List.of()),
                configuration(Has.JOINT, to, from),
                configuration(Has.NEW, to, List.of()));
    }

    private static LogEntryProto configuration(Has which, List<TestPeer> current, List<TestPeer> previous) {
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index(which))
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addAllPeers(protos(current))
                        .addAllOldPeers(protos(previous)))
                .build();
    }

    private static int index(Has entry) {
        return switch (entry) {
            case OLD -> 0;
            case JOINT -> 1;
            case NEW -> 2;
        };
    }

    private static List<RaftPeerProto> protos(List<TestPeer> group) {
        return RaftPeers.peers(members(group.toArray(TestPeer[]::new))).stream()
                .map(RaftPeer::getRaftPeerProto)
                .toList();
    }

    /** Gives the peer its log. It has no election timeout until it restarts. */
    private void give(TestPeer peer, Has last) throws Exception {
        append(peer, last, true);
    }

    /** Gives the peer its log, and treats it as a member, which starts its election timeout. */
    private void confirm(TestPeer peer, Has last) throws Exception {
        append(peer, last, false);
    }

    private void append(TestPeer peer, Has last, boolean initializing) throws Exception {
        AppendEntriesRequestProto request = new LeaderRequests(peer)
                .founding().toBuilder()
                        .clearEntries()
                        .addAllEntries(log.subList(0, index(last) + 1))
                        .setInitializing(initializing)
                        .build();
        var answers = peer.consensus.localPeer().rpc().service().answers();
        byte[] reply =
                Objects.requireNonNull(answers.get(PeerMethod.APPEND_ENTRIES)).to(request.toByteArray());
        assertThat(AppendEntriesReplyProto.parseFrom(reply).getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    private static void awaitTimeout(TestPeer peer) {
        eventually(
                "its election timeout has ended",
                () -> !peer.consensus.localPeer().info().isFollower());
    }

    /** Waits until these peers are the whole group. */
    private void completes(TestPeer... group) {
        eventually("the change is committed", () -> isStable(leaderOf(group)));
        assertThat(leaderOf(group).consensus.localPeer().peers()).hasSize(group.length);
        assertThat(Arrays.asList(group)).noneMatch(peer -> peer.removed.isDone() || peer.failure.isDone());
    }

    private static boolean isStable(TestPeer leader) {
        var group = leader.consensus.localPeer().division().getRaftConf();
        return group.getPreviousPeers().isEmpty() && logOf(leader).getLastCommittedIndex() >= group.getLogEntryIndex();
    }

    private static RaftLog logOf(TestPeer peer) {
        return peer.consensus.localPeer().division().getRaftLog();
    }

    /** The ids differ from that of the leader in {@link LeaderRequests}. */
    private TestPeer start() throws Exception {
        int id = 11 + peers.size();
        return opened(TestPeer.timed(BALANCED, id, dir(id), Start.JOIN));
    }

    private TestPeer restart(TestPeer peer) throws Exception {
        stop(peer);
        return opened(TestPeer.again(peer, dir(peer.id.value())));
    }

    private TestPeer opened(TestPeer peer) {
        peers.add(peer);
        return peer;
    }

    private void stop(TestPeer peer) {
        peers.remove(peer);
        peer.close();
    }

    private Path dir(long id) {
        return directory.resolve(String.valueOf(id));
    }
}
