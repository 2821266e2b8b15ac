package dev.quorumvip.agent.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.cluster.NodeId;
import dev.quorumvip.agent.consensus.Consensus.RaftMember;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RaftRpcTest {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch written = new CountDownLatch(1);

    /** A peer that takes its time to install a snapshot. */
    private Object slow(Object peer, java.lang.reflect.Method method, Object[] arguments) throws InterruptedException {
        assertThat(method.getName()).isEqualTo("installSnapshot");
        begun.countDown();
        written.await();
        return InstallSnapshotReplyProto.newBuilder()
                .setResult(InstallSnapshotResult.SUCCESS)
                .build();
    }

    @Test
    void aSnapshotIsInstalledBeforeThePeerCloses() throws Exception {
        RaftMember member = TestPeer.member(1);
        RaftPeer peer = RaftPeers.peer(new NodeId(1), member);
        RaftServer raft = (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, this::slow);
        InstallSnapshotRequestProto snapshot = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder().setReplyId(peer.getId().toByteString()))
                .build();
        try (RaftRpc rpc = new RaftRpc(new RaftTransport(), raft, member.address(), Optional.empty())) {
            rpc.start();
            rpc.addRaftPeers(List.of(peer));
            CompletableFuture<InstallSnapshotResult> sent = CompletableFuture.supplyAsync(() -> install(rpc, snapshot));
            begun.await();
            CompletableFuture<Void> closing = CompletableFuture.runAsync(rpc.service()::finishInstallation);
            assertThat(closing).failsWithin(Duration.ofMillis(100));

            written.countDown();
            assertThat(sent).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(InstallSnapshotResult.SUCCESS);
            closing.get();
            assertThatThrownBy(() -> rpc.installSnapshot(snapshot)).hasMessageContaining("this peer is closing");
        }
    }

    private static InstallSnapshotResult install(RaftRpc rpc, InstallSnapshotRequestProto snapshot) {
        try {
            return rpc.installSnapshot(snapshot).getResult();
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
