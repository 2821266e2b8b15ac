package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.raft.workaround.VoteRequest;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class VoteRequestTest {
    @Test
    void aCandidateWaitsForASlowVoter() throws IOException {
        CountDownLatch looks = new CountDownLatch(3);

        String vote = VoteRequest.whileCandidate(
                () -> {
                    looks.countDown();
                    return true;
                },
                () -> {
                    looks.await();
                    return "granted";
                });

        assertThat(vote).isEqualTo("granted");
    }

    @Test
    void theRequestIsCancelledWhenTheCandidateGivesWay() throws InterruptedException {
        AtomicInteger looks = new AtomicInteger();
        CountDownLatch cancelled = new CountDownLatch(1);

        assertThatThrownBy(() -> VoteRequest.whileCandidate(() -> looks.incrementAndGet() < 3, () -> {
                    try {
                        Thread.sleep(Long.MAX_VALUE);
                        return "granted";
                    } finally {
                        cancelled.countDown();
                    }
                }))
                .hasMessageContaining("no longer a candidate");

        cancelled.await();
    }

    @Test
    void aPeerThatIsNoCandidateDoesNotWaitForASilentOne(@TempDir Path directory) throws Exception {
        try (TestPeer one = TestPeer.founder(1, directory);
                ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClusterAddress address = new ClusterAddress(socket.getInetAddress(), socket.getLocalPort());
            RaftPeer silent = RaftPeers.peer(new NodeId(2), new RaftMember(address, 1));
            LocalPeer peer = one.consensus.localPeer();
            peer.rpc().addRaftPeers(List.of(silent));
            RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setReplyId(silent.getId().toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                    peer.division().getGroup().getGroupId())))
                    .build();

            assertThatThrownBy(() -> peer.rpc().requestVote(request)).hasMessageContaining("no longer a candidate");
        }
    }
}
