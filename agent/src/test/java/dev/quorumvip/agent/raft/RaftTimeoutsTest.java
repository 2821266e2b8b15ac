package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader and one follower, whose connection can be cut. */
@Timeout(300)
class RaftTimeoutsTest {
    private static final Duration RENEW_INTERVAL = Duration.ofMillis(50);
    private static final Duration A_WHILE = Duration.ofSeconds(4);

    private final Path directory;
    private TestPeer leader;
    private TestPeer follower;
    private TcpRelay relay;

    RaftTimeoutsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void formGroup() throws Exception {
        leader = TestPeer.founder(1, directory.resolve("1"));
        leader.foundCluster();
        leader.propose(new Command.RaiseLevel(new FeatureLevel(2)));
        follower = TestPeer.joiner(2, directory.resolve("2"), leader);
        relay = new TcpRelay(follower.member.address());
        TreeMap<NodeId, RaftMember> members = new TreeMap<>(TestPeer.members(leader));
        members.put(follower.id, new RaftMember(relay.address(), 1));
        TestPeer.change(members, leader);
        eventually("it follows", this::follows);
    }

    @AfterEach
    void close() throws Exception {
        follower.close();
        leader.close();
        relay.close();
    }

    private boolean follows() {
        return leader.id.equals(follower.consensus.leadership().leader());
    }

    /** As when each has just answered the other's renewal. */
    private void renew() {
        follower.consensus.heard(leader.id, leader.id, 0);
        leader.consensus.heard(follower.id, leader.id, 0);
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void renewalsSaveMostHeartbeats() {
        long begin = relay.passed();
        pause(A_WHILE);
        long withoutRenewals = relay.passed() - begin;

        long again = relay.passed();
        for (long end = System.nanoTime() + A_WHILE.toNanos(); System.nanoTime() < end; pause(RENEW_INTERVAL)) {
            renew();
        }
        long withRenewals = relay.passed() - again;

        assertThat(withRenewals).isPositive().isLessThan(withoutRenewals / 2);
        assertThat(follows()).isTrue();
    }

    @Test
    void aLeaderWhoseLoopHangsStopsLeading() {
        leader.consensus.paceHeartbeats();
        eventually("the follower gives it up", () -> !follows());
    }

    @Test
    void theLoopWakesTheSendersOfAnIdleLeader() {
        long term = leader.consensus.leadership().term();
        long end = System.nanoTime() + EntrySender.IDLE_AFTER.plus(A_WHILE).toNanos();
        while (System.nanoTime() < end) {
            pause(leader.consensus.paceHeartbeats());
        }
        assertThat(leader.leads()).isTrue();
        assertThat(leader.consensus.leadership().term()).isEqualTo(term);
    }

    @Test
    void renewalsDoNotHideThatRaftsConnectionIsDead() {
        relay.cut();
        eventually("both notice it", () -> {
            renew();
            return !leader.leads() && !follows();
        });
    }
}
