package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer;
import dev.quorumvip.agent.raft.transport.PeerServer.Answer;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A peer that forgets its term or its vote when the power fails may help to elect two leaders in one term. */
@Timeout(120)
class DurableVoteTest {
    private final Path directory;
    private TestPeer peer;

    DurableVoteTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void start() throws Exception {
        peer = TestPeer.joiner(1, directory);
    }

    @AfterEach
    void close() {
        peer.close();
    }

    @Test
    void aVoteIsOnDiskBeforeItIsGranted() throws Exception {
        LeaderRequests leader = new LeaderRequests(peer);
        answer(PeerMethod.APPEND_ENTRIES, leader.founding());

        List<Path> synced = Fsyncs.during(directory, () -> {
            byte[] reply = answer(PeerMethod.REQUEST_VOTE, leader.vote(2, at(1, 1)));
            return assertThat(RequestVoteReplyProto.parseFrom(reply)
                            .getServerReply()
                            .getSuccess())
                    .isTrue();
        });

        assertThat(synced).containsSubsequence(newVote(), current());
    }

    @Test
    void aLeadersTermIsOnDiskBeforeItIsAnsweredAndIsWrittenOnce() throws Exception {
        LeaderRequests leader = new LeaderRequests(peer);
        answer(PeerMethod.APPEND_ENTRIES, leader.founding());

        List<Path> synced = Fsyncs.during(directory, () -> {
            answer(PeerMethod.APPEND_ENTRIES, leader.append(2, at(1, 1)));
            return answer(PeerMethod.APPEND_ENTRIES, leader.append(2, at(1, 1)));
        });

        assertThat(synced).containsSubsequence(newVote(), current()).containsOnlyOnce(current());
    }

    /** The new leader is not ready until it has applied that entry. */
    @Test
    void aNewLeadersRepeatedConfigurationIsNotWritten() throws Exception {
        try (TestPeer alone = TestPeer.founder(2, directory.resolve("alone"))) {
            List<Path> synced = Fsyncs.during(directory.resolve("alone"), () -> {
                alone.consensus.stepDown();
                TestPeer.eventually("it leads again", () -> {
                    alone.consensus.succeed(Duration.ZERO);
                    return alone.leads() && alone.consensus.leadership().term() > 1;
                });
                return alone;
            });

            assertThat(synced)
                    .extracting(path -> String.valueOf(path.getFileName()))
                    .contains("raft-meta.tmp")
                    .doesNotContain("raft-meta.conf.tmp");
        }
    }

    @Test
    void aRestartedPeerDoesNotWriteEarlierConfigurationsAgain() throws Exception {
        Path own = directory.resolve("restarted");
        TestPeer before = TestPeer.founder(2, own);
        try (before) {
            TestPeer.grow(before, peer);
            before.change(TestPeer.members(before));
            before.foundCluster();
        }

        List<Path> synced = Fsyncs.during(own, () -> {
            try (TestPeer again = TestPeer.again(before, own)) {
                return TestPeer.leaderOf(again);
            }
        });

        assertThat(synced)
                .extracting(path -> String.valueOf(path.getFileName()))
                .contains("raft-meta.tmp")
                .doesNotContain("raft-meta.conf.tmp");
    }

    /** The peer hears nothing more from its leader, and gets that one's vote. */
    @Test
    void aCandidatesOwnVoteIsOnDiskBeforeItLeads() throws Exception {
        RaftMember other = TestPeer.member(1);
        Map<PeerMethod, Answer> answers = Map.of(PeerMethod.REQUEST_VOTE, DurableVoteTest::grant);
        try (PeerServer voter = new PeerServer(other.address().toSocketAddress(), PortSecurity.none(), answers)) {
            voter.start();

            List<Path> synced = Fsyncs.during(directory, () -> {
                answer(PeerMethod.APPEND_ENTRIES, new LeaderRequests(peer, other).founding());
                TestPeer.eventually("it leads", () -> {
                    peer.consensus.succeed(Duration.ZERO);
                    return peer.consensus.localPeer().info().isLeader();
                });
                return peer;
            });

            assertThat(synced).containsSubsequence(newVote(), current(), newVote(), current());
        }
    }

    private static byte[] grant(byte[] request) throws IOException {
        RequestVoteRequestProto asked = RequestVoteRequestProto.parseFrom(request);
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setReplyId(asked.getServerRequest().getReplyId())
                        .setSuccess(true))
                .setTerm(asked.getCandidateTerm())
                .setLastEntry(asked.getCandidateLastEntry())
                .build()
                .toByteArray();
    }

    private byte[] answer(PeerMethod method, MessageLite request) throws Exception {
        Answer answer = peer.consensus.localPeer().rpc().service().answers().get(method);
        return Objects.requireNonNull(answer).to(request.toByteArray());
    }

    /** Ratis writes the term and the vote to this file, and then renames it. */
    private Path newVote() {
        return current().resolve("raft-meta.tmp");
    }

    private Path current() {
        return directory.resolve("1/" + TestPeer.CLUSTER + "/current");
    }
}
