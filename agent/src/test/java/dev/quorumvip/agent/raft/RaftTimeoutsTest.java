package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.eventually;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader and one follower, whose connection can be cut. */
@Timeout(300)
class RaftTimeoutsTest {
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";

    /** The time of several heartbeats. */
    private static final Duration SILENCE = TestPeer.TIMING.electionMin().multipliedBy(2);

    private static final AtomicLong NODES = new AtomicLong(100);
    private static final Map<Object, Integer> REQUESTS_BY_FOLLOWER = new ConcurrentHashMap<>();

    private final Path directory;
    private TestPeer leader;
    private TestPeer follower;
    private TcpRelay relay;

    RaftTimeoutsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    static void countRequests() {
        CodeInjectionForTesting.put(
                APPEND_ENTRIES, (to, from, request) -> REQUESTS_BY_FOLLOWER.merge(to, 1, Integer::sum) > 0);
    }

    @AfterAll
    static void stopCounting() {
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
    }

    @BeforeEach
    void formGroup() throws Exception {
        leader = TestPeer.founder(1, directory.resolve("1"));
        leader.foundCluster();
        follower = TestPeer.joiner(NODES.incrementAndGet(), directory.resolve("2"), leader);
        relay = new TcpRelay(follower.member.address());
        TreeMap<NodeId, RaftMember> members = new TreeMap<>(TestPeer.members(leader));
        members.put(follower.id, new RaftMember(relay.address(), 1));
        leader.change(members);
        eventually("it follows", () -> follower.consensus.raftMembers().equals(members));
    }

    @AfterEach
    void close() throws Exception {
        TestPeer.closeAll(List.of(follower, leader));
        relay.close();
    }

    @TestConcurrently
    void renewalsReplaceMostHeartbeats() {
        AtomicInteger last = new AtomicInteger();
        AtomicInteger renewalsSince = new AtomicInteger();
        eventually("fifty renewals pass without a heartbeat, and the follower counts them", () -> {
            renew();
            int now = heartbeats();
            renewalsSince.set(last.getAndSet(now) == now ? renewalsSince.get() + 1 : 0);
            return renewalsSince.get() >= 50 && !followerMissesLeader();
        });

        eventually("a heartbeat comes all the same", () -> {
            renew();
            return heartbeats() > last.get();
        });
    }

    @TestConcurrently
    void aLeaderWhoseLoopHangsSendsNoHeartbeats() {
        leader.consensus.paceHeartbeats();

        eventually("the follower misses it", this::followerMissesLeader);
    }

    /** By itself, an idle sender wakes too seldom for so many heartbeats. */
    @TestConcurrently
    void theLoopWakesTheSendersOfAnIdleLeader() throws InterruptedException {
        long idle = System.nanoTime() + EntrySender.IDLE_AFTER.toNanos();
        while (System.nanoTime() - idle < 0) {
            Thread.sleep(leader.consensus.paceHeartbeats());
        }
        int before = heartbeats();

        eventually("the heartbeats go on", () -> {
            leader.consensus.paceHeartbeats();
            return heartbeats() > before + 10;
        });
    }

    @TestConcurrently
    void renewalsDoNotHideThatRaftsConnectionIsDead() {
        relay.cut();

        eventually("both notice it", () -> {
            renew();
            return leaderMissesFollower() && followerMissesLeader();
        });
    }

    /** As when each has just answered the other's renewal. */
    private void renew() {
        follower.consensus.heard(leader.id, leader.id, 0);
        leader.consensus.heard(follower.id, leader.id, 0);
    }

    private int heartbeats() {
        return REQUESTS_BY_FOLLOWER.getOrDefault(follower.consensus.localPeer().id(), 0);
    }

    private boolean followerMissesLeader() {
        RaftTimeouts timeouts = new RaftTimeouts(follower.consensus.localPeer().division());
        return timeouts.leaderSilence().compareTo(SILENCE) > 0;
    }

    private boolean leaderMissesFollower() {
        LeaderInfoProto seen =
                leader.consensus.localPeer().info().getRoleInfoProto().getLeaderInfo();
        return seen.getFollowerInfo(0).getLastRpcElapsedTimeMs() > SILENCE.toMillis();
    }
}
