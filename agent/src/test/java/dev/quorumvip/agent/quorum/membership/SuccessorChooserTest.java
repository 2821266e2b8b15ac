package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class SuccessorChooserTest {
    private static final NodeId VOTER = new NodeId(2);
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final long OWN_INDEX = 100;
    private static final long END = Duration.ofSeconds(5).toNanos();

    @Test
    void aVoterWhoseLogIsStuckIsNoSuccessor() {
        assertThat(isSuccessorAfterFiveSeconds(second -> 7, Duration.ZERO)).isFalse();
    }

    @Test
    void aVoterThatCatchesUpIsOne() {
        assertThat(isSuccessorAfterFiveSeconds(second -> 7 + second, Duration.ZERO))
                .isTrue();
        assertThat(isSuccessorAfterFiveSeconds(second -> second < 5 ? 7 : OWN_INDEX, Duration.ZERO))
                .isTrue();
    }

    @Test
    void aSlowDiskGetsMoreTime() {
        assertThat(isSuccessorAfterFiveSeconds(second -> 7, Duration.ofSeconds(1)))
                .isTrue();
    }

    @Test
    void aVoterStaysBehindUntilItHasCaughtUpHoweverSlowItsDisk() {
        assertThat(afterFiveSeconds(second -> 7, Duration.ofSeconds(1)).staysBehind(VOTER, END))
                .isTrue();
        assertThat(afterFiveSeconds(second -> 7 + second, Duration.ZERO).staysBehind(VOTER, END))
                .isTrue();
        assertThat(afterFiveSeconds(second -> second == 3 ? OWN_INDEX : 7, Duration.ZERO)
                        .staysBehind(VOTER, END))
                .isFalse();
    }

    private static boolean isSuccessorAfterFiveSeconds(LongUnaryOperator indexAtSecond, Duration sync) {
        return new SuccessorChooser(
                        afterFiveSeconds(indexAtSecond, sync), new SessionAges(), new LinkLosses(any -> true), LEASE)
                .at(ClusterState.unfounded(), END)
                .able()
                .contains(VOTER);
    }

    private static NodeTable afterFiveSeconds(LongUnaryOperator indexAtSecond, Duration sync) {
        NodeTable peers = new NodeTable(LEASE);
        for (long second = 0; second <= 5; second++) {
            long now = Duration.ofSeconds(second).toNanos();
            peers.heard(
                    new Message.Renew(
                            new UUID(1, 1),
                            new SessionId(VOTER, 1),
                            second + 1,
                            new VoterSetVersion(1),
                            LEASE,
                            true,
                            1,
                            1,
                            List.of()),
                    ClusterAddress.parse("192.0.2.12:8800"),
                    now);
            peers.acknowledged(VOTER, indexAtSecond.applyAsLong(second), OWN_INDEX, sync, now);
        }
        return peers;
    }
}
