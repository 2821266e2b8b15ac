package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.CHANGES_NOTHING;
import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.raft.transport.PeerClient;
import dev.quorumvip.agent.raft.transport.PeerMethod;
import dev.quorumvip.agent.raft.transport.PeerServer.Answer;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots reach a follower that already has a log. The test plays the leaders. */
@Timeout(120)
class SnapshotReceiverTest {
    private static final NodeId NEW_MEMBER = new NodeId(3);

    private final Path directory;
    private TestPeer follower;
    private LeaderRequests leader;

    SnapshotReceiverTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void start() throws Exception {
        follower = TestPeer.joiner(1, directory);
        leader = new LeaderRequests(follower);
        append(leader.founding());
    }

    @AfterEach
    void close() {
        follower.close();
    }

    /** Otherwise the follower counts its majorities among former members. */
    @Test
    void aFormerLeadersSnapshotLeavesTheGroupAlone() throws Exception {
        append(leader.append(2, at(1, 1), leader.group(2, 2, NEW_MEMBER)));

        InstallSnapshotResult result = install(leader.snapshot(1, at(1, 1), leader.group(1, 5)));

        assertThat(result).isEqualTo(InstallSnapshotResult.NOT_LEADER);
        assertThat(division().getRaftConf().getCurrentPeers()).hasSize(3);
    }

    @Test
    void aSnapshotThatComesLateLeavesANewerGroupAlone() throws Exception {
        append(leader.append(1, at(1, 1), leader.group(1, 2, NEW_MEMBER)));

        InstallSnapshotResult result = install(leader.snapshot(1, at(1, 1), leader.group(1, 0)));

        assertThat(result).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        assertThat(division().getRaftConf().getCurrentPeers()).hasSize(3);
    }

    /** Otherwise the follower sends them to others when it leads, and they apply them. */
    @Test
    void aLongerLogThatWasNeverCommittedIsDiscarded() throws Exception {
        append(leader.append(1, at(1, 1), entries(1, 2, 9)));

        InstallSnapshotResult result = install(leader.snapshot(2, at(2, 5), leader.group(2, 2)));

        assertThat(result).isEqualTo(InstallSnapshotResult.SUCCESS);
        goesOnAfter(at(2, 5));
        assertThat(division().getRaftLog().getStartIndex()).isEqualTo(6);
    }

    @Test
    void aLongerLogThatAgreesWithTheSnapshotIsKept() throws Exception {
        append(leader.append(1, at(1, 1), entries(1, 2, 9)));

        InstallSnapshotResult result = install(leader.snapshot(1, at(1, 5), leader.group(1, 0)));

        assertThat(result).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
        goesOnAfter(at(1, 9));
    }

    /** The crash left the snapshot beside the old log and the old group. The leader has no answer, and sends it again. */
    @Test
    void anInstallationGoesOnAfterACrash() throws Exception {
        InstallSnapshotRequestProto snapshot = leader.snapshot(1, at(1, 5), leader.group(1, 3, NEW_MEMBER));
        append(leader.append(1, at(1, 1)));
        TestPeer.eventually(
                "the log is applied", () -> follower.consensus.applied().index() == 1);
        crashWith(snapshot);
        restart();

        assertThat(install(snapshot)).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);

        assertThat(division().getRaftConf().getCurrentPeers()).hasSize(3);
        goesOnAfter(at(1, 5));
        follower.close();
        restart();
        goesOnAfter(at(1, 6));
    }

    /** Ratis deletes the segments that a snapshot replaces from the newest to the oldest. Each term begins a segment. */
    @Test
    void aPeerStartsAfterACrashWhileOldSegmentsWereDeleted() throws Exception {
        append(leader.append(2, at(1, 1), entries(2, 2, 3)));
        append(leader.append(3, at(2, 3), entries(3, 4, 6)));
        TestPeer.eventually(
                "the log is applied", () -> follower.consensus.applied().index() == 3);

        crashWith(leader.snapshot(3, at(3, 4), leader.group(1, 0)));
        Files.delete(storage().resolve("current/log_2-3"));
        restart();

        goesOnAfter(at(3, 6));
    }

    /** The log is deleted for it, so a loss of power must not take the snapshot too. */
    @Test
    void aSnapshotIsOnDiskBeforeItIsAcknowledged() throws Exception {
        List<Path> synced = Fsyncs.during(
                directory,
                () -> assertThat(install(leader.snapshot(1, at(1, 5), leader.group(1, 0))))
                        .isEqualTo(InstallSnapshotResult.SUCCESS));

        assertThat(synced).anyMatch(path -> path.endsWith("snapshot.1_5")).contains(storage());
    }

    @Test
    void aSnapshotIsInstalledBeforeThePeerCloses() throws Exception {
        RaftService service = follower.consensus.localPeer().rpc().service();
        Answer install = Objects.requireNonNull(service.answers().get(PeerMethod.INSTALL_SNAPSHOT));
        InstallSnapshotRequestProto snapshot = leader.snapshot(1, at(1, 5), leader.group(1, 0));
        byte[] request = snapshot.toByteArray();
        FutureTask<byte[]> reply = new FutureTask<>(() -> install.to(request));
        Thread closing;
        synchronized (division()) {
            Thread installing = Thread.ofPlatform().start(reply);
            TestPeer.eventually("the installation has begun", () -> installing.getState() == Thread.State.BLOCKED);
            closing = Thread.ofPlatform().start(service::finishInstallation);
            assertThat(closing.join(Duration.ofMillis(100))).as("it has closed").isFalse();
        }

        assertThat(InstallSnapshotReplyProto.parseFrom(reply.get()).getResult())
                .isEqualTo(InstallSnapshotResult.SUCCESS);
        closing.join();
        assertThatThrownBy(() -> install(snapshot)).hasMessageContaining("this peer is closing");
    }

    /** The follower takes one more entry, and applies it. */
    private void goesOnAfter(TermIndexProto last) throws Exception {
        long term = last.getTerm();
        long next = last.getIndex() + 1;
        append(leader.append(term, last, entries(term, next, next)));
        append(leader.append(term, at(term, next)));
        TestPeer.eventually(
                "all is applied", () -> follower.consensus.applied().index() == next || follower.failure.isDone());
        assertThat(follower.failure).isNotDone();
    }

    private LogEntryProto[] entries(long term, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> leader.entry(term, index, CHANGES_NOTHING))
                .toArray(LogEntryProto[]::new);
    }

    private void append(AppendEntriesRequestProto request) throws Exception {
        byte[] reply = call(PeerMethod.APPEND_ENTRIES, request.toByteArray());
        assertThat(AppendEntriesReplyProto.parseFrom(reply).getResult()).isEqualTo(AppendResult.SUCCESS);
    }

    private InstallSnapshotResult install(InstallSnapshotRequestProto request) throws Exception {
        return InstallSnapshotReplyProto.parseFrom(call(PeerMethod.INSTALL_SNAPSHOT, request.toByteArray()))
                .getResult();
    }

    private byte[] call(PeerMethod method, byte[] request) throws Exception {
        try (PeerClient client =
                new PeerClient(follower.member.address().toSocketAddress(), PortSecurity.none(), SocketChannel::open)) {
            return client.call(method, request, Duration.ofSeconds(60));
        }
    }

    /** Ends the follower, and leaves this snapshot in its directory. */
    private void crashWith(InstallSnapshotRequestProto snapshot) throws Exception {
        follower.close();
        FileChunkProto file = snapshot.getSnapshotChunk().getFileChunks(0);
        Files.write(storage().resolve(file.getFilename()), file.getData().toByteArray());
    }

    private void restart() throws Exception {
        follower = TestPeer.again(follower, directory);
        leader = new LeaderRequests(follower);
    }

    private Path storage() {
        return directory.resolve("1").resolve(TestPeer.CLUSTER.toString());
    }

    private RaftServer.Division division() {
        return follower.consensus.localPeer().division();
    }
}
