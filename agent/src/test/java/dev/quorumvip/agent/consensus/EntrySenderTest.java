package dev.quorumvip.agent.consensus;

import static dev.quorumvip.agent.consensus.TestPeer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class EntrySenderTest {
    /**
     * A former leader that returns hears of the newer term from all followers at once. For the first it steps down: it
     * takes the server's lock, interrupts the senders, and waits for them. Here the test does that.
     */
    @Test
    void aSenderThatHeardOfANewerTermEndsWhileTheLeaderStepsDown(@TempDir Path directory) throws Exception {
        try (TestPeer one = TestPeer.founder(1, directory.resolve("1"));
                TestPeer two = TestPeer.joiner(2, directory.resolve("2"), one)) {
            one.foundCluster();
            TestPeer.grow(one, two);
            while (true) {
                TestPeer leading = TestPeer.leaderOf(one, two);
                LocalPeer leader = leading.consensus.localPeer();
                synchronized (leader.division()) {
                    // On a busy machine it may have stepped down meanwhile.
                    if (leader.info().isLeader()) {
                        raiseTerm((leading.id.equals(one.id) ? two : one).consensus.localPeer(), leader);
                        eventually(
                                "the sender has heard of it", () -> reporting().isPresent());
                        Thread sender = reporting().orElseThrow();

                        sender.interrupt();

                        assertThat(sender.join(Duration.ofSeconds(30)))
                                .as("it has ended")
                                .isTrue();
                        return;
                    }
                }
            }
        }
    }

    private static void raiseTerm(LocalPeer follower, LocalPeer leader) throws IOException {
        follower.server()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(leader.id().toByteString())
                                .setReplyId(follower.id().toByteString())
                                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                        .setId(leader.division()
                                                .getGroup()
                                                .getGroupId()
                                                .toByteString())))
                        .setCandidateTerm(leader.info().getCurrentTerm() + 1)
                        .build());
    }

    private static Optional<Thread> reporting() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> frame.getMethodName().equals("reportTerm")))
                .map(Map.Entry::getKey)
                .findAny();
    }
}
