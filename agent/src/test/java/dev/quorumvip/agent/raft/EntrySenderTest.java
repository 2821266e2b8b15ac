package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.raft.RatisConfig.Start;
import dev.quorumvip.agent.raft.RatisConfig.Timing;
import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer;
import dev.quorumvip.agent.raft.transport.PeerServer.Answer;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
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
            LocalPeer leader = one.consensus.localPeer();
            synchronized (leader.division()) {
                raiseTerm(two.consensus.localPeer(), leader);
                eventually("the sender has heard of it", () -> reporting().isPresent());
                Thread sender = reporting().orElseThrow();

                sender.interrupt();

                assertThat(sender.join(TestPeer.LIMIT)).as("it has ended").isTrue();
            }
        }
    }

    /**
     * A follower of a newer leader has committed other entries than this leader has at the same indexes. The leader stays
     * for a moment after such a refusal. Here it stays for good, because the refusal names no newer term.
     */
    @Test
    void whatAFollowerOfAnotherLeaderHasCommittedDoesNotCount(@TempDir Path directory) throws Exception {
        try (TestPeer one = TestPeer.founder(1, directory.resolve("1"));
                TestPeer two = TestPeer.joiner(2, directory.resolve("2"), one)) {
            one.foundCluster();
            TestPeer.grow(one, two);
            two.consensus.close();
            RaftLog log = one.consensus.localPeer().division().getRaftLog();
            long neverAcknowledged = log.getNextIndex();
            AtomicInteger refusals = new AtomicInteger();
            Answer refuse = request -> {
                if (log.getFlushIndex() >= neverAcknowledged) {
                    refusals.incrementAndGet();
                }
                return AppendEntriesReplyProto.newBuilder()
                        .setResult(AppendResult.NOT_LEADER)
                        .setFollowerCommit(neverAcknowledged)
                        .build()
                        .toByteArray();
            };
            try (PeerServer follower = new PeerServer(
                    two.member.address().toSocketAddress(),
                    PortSecurity.none(),
                    Map.of(PeerMethod.APPEND_ENTRIES, refuse))) {
                follower.start();

                var unused = one.consensus.propose(List.of(LeaderRequests.CHANGES_NOTHING));

                eventually("the entry is refused many times", () -> refusals.get() > 100);
                assertThat(log.getLastCommittedIndex()).isLessThan(neverAcknowledged);
            }
        }
    }

    /** Heartbeats are so rare here that none comes by itself. */
    @Test
    void aFollowerThatReturnsIsToldOfACommitAtOnce(@TempDir Path directory) throws Exception {
        Duration minute = Duration.ofMinutes(1);
        Timing rare = new Timing(Duration.ofHours(1), Duration.ofHours(2), minute, minute, minute);
        try (TestPeer one = TestPeer.timed(rare, 1, directory.resolve("1"), Start.FOUND);
                TestPeer two = TestPeer.timed(rare, 2, directory.resolve("2"), Start.JOIN, one)) {
            one.foundCluster();
            TestPeer.grow(one, two);
            two.consensus.close();
            long entry = one.consensus.localPeer().division().getRaftLog().getNextIndex();
            try (ServerSocket away = new ServerSocket()) {
                away.setSoTimeout((int) minute.toMillis());
                away.bind(two.member.address().toSocketAddress());
                var unused = one.consensus.propose(List.of(LeaderRequests.CHANGES_NOTHING));
                away.accept().close();
            }

            try (TestPeer back = TestPeer.again(two, directory.resolve("2"))) {
                eventually(
                        "it has applied the entry",
                        () -> back.consensus.applied().index() >= entry);
            }
        }
    }

    private static void raiseTerm(LocalPeer follower, LocalPeer leader) throws IOException {
        follower.server()
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(leader.id().toByteString())
                                .setReplyId(follower.id().toByteString())
                                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                        leader.division().getGroup().getGroupId())))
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
