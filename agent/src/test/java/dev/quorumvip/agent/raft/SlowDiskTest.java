package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.eventually;
import static dev.quorumvip.agent.raft.TestPeer.leaderOf;
import static dev.quorumvip.agent.raft.TestPeer.members;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.raft.RatisConfig.Start;
import dev.quorumvip.agent.raft.RatisConfig.Timing;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real Ratis with the agent's timeouts, on disks whose syncs take longer than those timeouts. The tests mostly sleep. */
@Timeout(300)
class SlowDiskTest {
    private static final Duration SLOW = Duration.ofSeconds(1);
    private static final Timing BALANCED = Timing.forLease(Duration.ofMillis(500));
    private static final Timing FAST = Timing.forLease(Duration.ofMillis(200));

    private final Path directory;
    private final List<TestPeer> peers = new ArrayList<>();
    private int vips;

    SlowDiskTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void close() throws Exception {
        peers.forEach(peer -> peer.disk.delayBy(Duration.ZERO));
        assertThat(peers).as("no peer has given up").noneMatch(peer -> peer.failure.isDone() || peer.removed.isDone());
        TestPeer.closeAll(peers);
    }

    @TestConcurrently
    void foundsAGroupAndAddsAPeer() throws Exception {
        TestPeer one = start(BALANCED, SLOW, Start.FOUND);
        one.foundCluster();
        TestPeer two = start(BALANCED, SLOW, Start.JOIN);

        leaderOf(one, two).change(members(one, two));

        commits(one, two);
    }

    @TestConcurrently
    void electsALeaderAfterAllDisksHaveSuddenlyBecomeSlow() throws Exception {
        TestPeer[] rest = withoutLeader(group(FAST, 3), any -> SLOW);

        commits(rest);
    }

    /** The fast peer's timeouts would otherwise end each election before the slow peer has voted. */
    @TestConcurrently
    void electsALeaderThatNeedsTheVoteOfTheOnlySlowPeer() throws Exception {
        TestPeer[] rest = withoutLeader(group(BALANCED, 3), index -> index == 0 ? SLOW : Duration.ZERO);

        commits(rest);
    }

    @TestConcurrently
    void electsALeaderAmongFourPeersWithDifferentDisks() throws Exception {
        TestPeer[] rest =
                withoutLeader(group(BALANCED, 5), index -> SLOW.dividedBy(3).multipliedBy(index));

        commits(rest);
    }

    @TestConcurrently
    void electsALeaderAfterAllPeersHaveRestarted() throws Exception {
        TestPeer[] before = group(BALANCED, 3);
        TestPeer.closeAll(peers);
        peers.clear();

        for (TestPeer peer : before) {
            peer.disk.delayBy(SLOW);
            peers.add(TestPeer.again(peer, dir(peer.id.value())));
        }

        commits(peers.toArray(TestPeer[]::new));
    }

    @TestConcurrently
    void transfersLeadershipAndRemovesAPeer() throws Exception {
        TestPeer[] all = group(BALANCED, 3);
        peers.forEach(peer -> peer.disk.delayBy(SLOW));
        commits(all);
        TestPeer leader = leaderOf(all);
        TestPeer[] rest =
                Arrays.stream(all).filter(peer -> !peer.equals(leader)).toArray(TestPeer[]::new);

        leaderOf(all).handOver(rest[0]);
        peers.remove(leader);
        leader.close();
        leaderOf(rest).change(members(rest));

        commits(rest);
        assertThat(rest[1].consensus.raftMembers()).isEqualTo(members(rest));
    }

    /** Each term is a log segment of its own. Together they take longer than a new peer may be silent. */
    @TestConcurrently
    void addsASlowPeerToAFastGroupWithManyTerms() throws Exception {
        TestPeer one = start(BALANCED, Duration.ZERO, Start.FOUND);
        one.foundCluster();
        for (int i = 0; i < 5; i++) {
            long next = one.consensus.leadership().term() + 1;
            one.consensus.stepDown();
            eventually(
                    "it leads again",
                    () -> one.leads() && one.consensus.leadership().term() >= next);
        }
        TestPeer two = start(BALANCED, SLOW, Start.JOIN);

        leaderOf(one, two).change(members(one, two));

        commits(one, two);
    }

    private TestPeer start(Timing timing, Duration sync, Start how) throws Exception {
        int id = peers.size() + 1;
        TestPeer peer = TestPeer.slow(timing, id, dir(id), how, sync);
        peers.add(peer);
        ignorePauses(peer);
        return peer;
    }

    /**
     * Ratis steps down after a pause of the JVM, even if it is alone. The agent then repeats its request. These tests make each
     * request once, and share their JVM with other tests, so only the disk may depose a leader.
     */
    private static void ignorePauses(TestPeer peer) throws ReflectiveOperationException {
        RaftServer server = peer.consensus.localPeer().server();
        Field monitor = server.getClass().getDeclaredField("pauseMonitor");
        monitor.setAccessible(true);
        ((JvmPauseMonitor) monitor.get(server)).stop();
    }

    private Path dir(long id) {
        return directory.resolve(String.valueOf(id));
    }

    /** Forms a group on fast disks. On a busy machine, its leader may change at any time. */
    private TestPeer[] group(Timing timing, int size) throws Exception {
        start(timing, Duration.ZERO, Start.FOUND).foundCluster();
        while (peers.size() < size) {
            start(timing, Duration.ZERO, Start.JOIN);
            TestPeer[] all = peers.toArray(TestPeer[]::new);
            eventually("it is added", () -> succeeds(leaderOf(all).consensus.changeRaftMembers(members(all))));
        }
        TestPeer[] all = peers.toArray(TestPeer[]::new);
        commits(all);
        return all;
    }

    /** Slows the followers' disks down, and ends the leader before any of them has noticed that. */
    private TestPeer[] withoutLeader(TestPeer[] all, Function<Integer, Duration> syncOfFollower) {
        TestPeer leader = leaderOf(all);
        peers.remove(leader);
        for (int i = 0; i < peers.size(); i++) {
            peers.get(i).disk.delayBy(syncOfFollower.apply(i));
        }
        leader.close();
        return peers.toArray(TestPeer[]::new);
    }

    /** Proposes an entry until that succeeds, as the agent does, and waits until all have applied it. */
    private void commits(TestPeer... all) {
        String name = "vip" + ++vips;
        Command entry = new Command.SetVip(name, VipDefinition.of(VipAddress.parse("192.0.2." + vips + "/24")));
        eventually("an entry is committed", () -> succeeds(all[all.length - 1].consensus.propose(List.of(entry))));
        eventually("all apply it", () -> Arrays.stream(all).allMatch(peer -> peer.hasVip(name)));
    }

    private static boolean succeeds(CompletableFuture<?> result) {
        return result.handle((value, failure) -> failure == null).join();
    }
}
