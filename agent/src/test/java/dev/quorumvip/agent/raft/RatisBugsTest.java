package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.LeaderRequests.CHANGES_NOTHING;
import static dev.quorumvip.agent.raft.LeaderRequests.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.raft.workaround.PeerReplies;
import dev.quorumvip.agent.raft.workaround.RatisPatches;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.storage.TinyFileSystem;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.StateMachineExceptionProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows the bugs of Ratis that {@code docs/internals/RATIS.md} lists. Each test goes past the work-around and asserts the wrong
 * behaviour. So it fails with a Ratis that has the fix.
 */
@Timeout(120)
class RatisBugsTest {
    /** No other test has this node, so no other test's disk hangs. */
    private static final NodeId FOLLOWER = new NodeId(4_712);

    private static final RaftPeerId FOLLOWER_ID = RaftPeers.id(FOLLOWER, 1);
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(TestPeer.CLUSTER);
    private static final String LOG_WRITER_STARTS = "SegmentedRaftLogWorker.runWorker";
    private static final AtomicInteger DESERIALIZED = new AtomicInteger();

    private final Path directory;
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();

    RatisBugsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void endHang() {
        diskWorks.complete(true);
        CodeInjectionForTesting.remove(LOG_WRITER_STARTS);
    }

    @Test
    void acknowledgesRepeatedEntriesBeforeTheyAreOnDisk() throws Exception {
        hangDisk();
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            var unused = server(peer).appendEntriesAsync(leader.founding());

            AppendResult again = server(peer).appendEntries(leader.founding()).getResult();

            assertThat(again).isEqualTo(AppendResult.SUCCESS);
            assertThat(log(peer).getFlushIndex()).isNegative();
            endHang();
        }
    }

    @Test
    void withComposeAcceptsAHeartbeatForEntriesThatAreNotInItsLog() throws Exception {
        LeaderRequests leader;
        RatisConfig config;
        try (TestPeer model = follower()) {
            leader = new LeaderRequests(model);
            config = new RatisConfig(
                    FOLLOWER,
                    model.member.address(),
                    TestPeer.CLUSTER,
                    directory,
                    1,
                    RatisConfig.Start.JOIN,
                    new TreeMap<>(),
                    TestPeer.TIMING,
                    PortSecurity.none(),
                    SocketChannel::open,
                    new DiskLatency(System::nanoTime));
        }
        hangDisk();
        RaftProperties settings =
                RatisSettings.properties(config, directory.resolve("compose").toFile());
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(settings, true);
        try (RaftServer server = RaftServer.newBuilder()
                .setServerId(FOLLOWER_ID)
                .setGroup(RaftGroup.valueOf(GROUP))
                .setProperties(settings)
                .setParameters(RaftTransport.parameters(config))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(new BaseStateMachine())
                .build()) {
            server.start();
            var _ = server.appendEntriesAsync(leader.founding());
            var _ = server.appendEntriesAsync(leader.append(2, at(1, 1), entries(leader, 2, 2, 3)));

            AppendResult heartbeat =
                    server.appendEntries(leader.append(2, at(2, 3))).getResult();

            assertThat(heartbeat).isEqualTo(AppendResult.SUCCESS);
            assertThat(server.getDivision(GROUP).getRaftLog().contains(TermIndex.valueOf(2, 3)))
                    .isFalse();
            endHang();
        }
    }

    @Test
    void takesTheGroupFromASnapshotThatItRefuses() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            server(peer).appendEntries(leader.append(2, at(1, 1), leader.group(2, 2, new NodeId(3))));

            InstallSnapshotResult result = server(peer)
                    .installSnapshot(leader.snapshot(1, at(1, 1), leader.group(1, 5)))
                    .getResult();

            assertThat(result).isEqualTo(InstallSnapshotResult.NOT_LEADER);
            assertThat(peer.consensus.localPeer().peers()).hasSize(2);
        }
    }

    @Test
    void keepsALongerLogThatConflictsWithASnapshot() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            server(peer).appendEntries(leader.append(1, at(1, 1), entries(leader, 1, 2, 9)));

            server(peer).installSnapshot(leader.snapshot(2, at(2, 5), leader.group(2, 2)));

            assertThat(log(peer).contains(TermIndex.valueOf(1, 9))).isTrue();
        }
    }

    /** It deletes the segments that a snapshot replaces from the newest to the oldest, so a crash leaves such a gap. */
    @Test
    void doesNotOpenALogWithAGapBelowItsSnapshot() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            server(peer).appendEntries(leader.append(2, at(1, 1), entries(leader, 2, 2, 3)));
            server(peer).appendEntries(leader.append(3, at(2, 3), entries(leader, 3, 4, 6)));
        }
        Path group = directory.resolve("1/" + TestPeer.CLUSTER);
        Files.delete(group.resolve("current/log_2-3"));

        try (RaftStorage storage = stockStorage(group)) {
            SegmentedRaftLog log = SegmentedRaftLog.newBuilder()
                    .setMemberId(RaftGroupMemberId.valueOf(FOLLOWER_ID, GROUP))
                    .setStorage(storage)
                    .setProperties(new RaftProperties())
                    .build();

            assertThatThrownBy(() -> log.open(4, entry -> {})).hasMessageContaining("gap");
        }
    }

    @Test
    void doesNotSyncTheDirectoryOfItsVote() throws Exception {
        try (RaftStorage storage = stockStorage(directory.resolve("stock"))) {
            List<Path> synced = Fsyncs.during(directory, () -> {
                storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(2, FOLLOWER_ID));
                return storage;
            });

            assertThat(synced).isNotEmpty().doesNotContain(directory.resolve("stock/current"));
        }
    }

    /** The test holds the lock under which a request with a higher term writes the vote. */
    @Test
    void writesACandidatesVoteWithoutTheLock() throws Exception {
        try (TestPeer peer = TestPeer.founder(1, directory)) {
            RaftServer.Division division = peer.consensus.localPeer().division();
            File vote = new File(division.getRaftStorage().getStorageDir().getCurrentDir(), "raft-meta");
            TestPeer.leaderOf(peer).consensus.stepDown();
            TestPeer.eventually("it follows", division.getInfo()::isFollower);

            synchronized (division) {
                String nextTerm = "term=" + (division.getInfo().getCurrentTerm() + 1) + "\n";
                assertThat(contentOf(vote)).doesNotContain(nextTerm);

                new RaftTimeouts(division).startElectionIfAlone();

                TestPeer.eventually("its vote is written", () -> contentOf(vote).contains(nextTerm));
            }
        }
    }

    @Test
    void emptiesItsVoteOnAFullDisk() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, "2m");
                RaftStorage storage = stockStorage(directory.resolve("stock"))) {
            disk.fill();

            assertThatThrownBy(() -> storage.getMetadataFile().persist(RaftStorageMetadata.valueOf(2, FOLLOWER_ID)))
                    .isInstanceOf(IOException.class);

            assertThat(directory.resolve("stock/current/raft-meta")).isEmptyFile();
        }
    }

    @Test
    void neverWritesItsLogAgainAfterTheDiskWasFull() throws Exception {
        try (TinyFileSystem disk = TinyFileSystem.mount(directory, "2m");
                TestPeer peer = follower()) {
            RatisPatches.watchLogWrites(
                    peer.consensus.localPeer().division(), () -> {}, new DiskLatency(System::nanoTime));
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            disk.fill();
            var unused = server(peer).appendEntriesAsync(leader.append(1, at(1, 1), entries(leader, 1, 2, 1_000)));
            TestPeer.eventually("the write has failed", peer.failure::isDone);
            disk.makeRoom();

            assertThat(log(peer).appendEntry(leader.entry(1, log(peer).getNextIndex(), CHANGES_NOTHING)))
                    .failsWithin(Duration.ofSeconds(2));
        } finally {
            ExitUtils.clear();
        }
    }

    /** In a cluster it takes a race to fail at once. Here the transfer skips the check that its target is a peer. */
    @Test
    void refusesWritesAfterATransferThatFailedAtOnce() throws Exception {
        try (TestPeer peer = TestPeer.founder(1, directory)) {
            peer.foundCluster();
            LocalPeer leader = peer.consensus.localPeer();
            Field field = leader.division().getClass().getDeclaredField("transferLeadership");
            field.setAccessible(true);
            Object state = invoke(invoke(leader.division(), "getRole"), "getLeaderStateNonNull");
            var request = new TransferLeadershipRequest(ClientId.randomId(), leader.id(), GROUP, 1, FOLLOWER_ID, 1);

            assertThatThrownBy(() -> invoke(field.get(leader.division()), "start", state, request))
                    .hasRootCauseInstanceOf(NullPointerException.class);

            assertThat(peer.submit(CHANGES_NOTHING).getLeaderSteppingDownException())
                    .isNotNull();
        }
    }

    /** Raft restarts the time-out only when it grants the vote. */
    @Test
    void restartsTheElectionTimeoutForACandidateThatItRefuses() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            Object role = invoke(peer.consensus.localPeer().division(), "getRole");
            Object timer = invoke(role, "getFollowerState");

            var reply = server(peer).requestVote(leader.vote(2, at(1, 0)));

            assertThat(reply.getServerReply().getSuccess()).isFalse();
            assertThat(invoke(role, "getFollowerState")).isNotEqualTo(timer);
        }
    }

    @Test
    void refusesToVoteUntilALeaderHasConfirmedIt() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer)
                    .appendEntries(
                            leader.founding().toBuilder().setInitializing(true).build());

            assertThatThrownBy(() -> server(peer).requestVote(leader.vote(2, at(1, 1))))
                    .isInstanceOf(ServerNotReadyException.class);
        }
    }

    @Test
    void closesAPeerWhoseRemovalIsNotCommitted() throws Exception {
        try (TestPeer peer = follower()) {
            LeaderRequests leader = new LeaderRequests(peer);
            server(peer).appendEntries(leader.founding());
            server(peer).appendEntries(leader.append(1, at(1, 1), leader.removal(1, 2)));

            TestPeer.eventually("it has closed itself", () -> {
                peer.consensus.succeed(Duration.ZERO);
                return peer.removed.isDone();
            });

            assertThat(peer.consensus.localPeer().info().isAlive()).isFalse();
        }
    }

    private static Object invoke(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        Method method = target.getClass()
                .getDeclaredMethod(
                        name, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new));
        method.setAccessible(true);
        return method.invoke(target, arguments);
    }

    @Test
    void losesASignalThatComesBeforeTheWait() throws InterruptedException {
        AwaitForSignal signal = new AwaitForSignal("updater");

        signal.signal();

        assertThat(signal.await(10, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void deserializesWhatAPeerSends() throws IOException {
        RaftClientReplyProto reply = RaftClientReplyProto.newBuilder()
                .setRpcReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(ClientId.randomId().toByteString())
                        .setReplyId(FOLLOWER_ID.toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP)))
                .setStateMachineException(StateMachineExceptionProto.newBuilder()
                        .setErrorMsg("refused")
                        .setStacktrace(ProtoUtils.writeObject2ByteString(new Counted())))
                .build();

        assertThat(PeerReplies.read(reply).getStateMachineException()).hasMessage("refused");
        assertThat(DESERIALIZED).as("with the work-around").hasValue(0);

        assertThatThrownBy(() -> ClientProtoUtils.toRaftClientReply(reply)).isInstanceOf(ClassCastException.class);
        assertThat(DESERIALIZED).hasValue(1);
    }

    private static final class Counted implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            DESERIALIZED.incrementAndGet();
        }
    }

    private void hangDisk() {
        CodeInjectionForTesting.put(
                LOG_WRITER_STARTS, (peer, other, arguments) -> FOLLOWER_ID.equals(peer) && diskWorks.join());
    }

    private TestPeer follower() throws Exception {
        return TestPeer.joiner(FOLLOWER.value(), directory);
    }

    private static RaftStorage stockStorage(Path directory) throws IOException {
        RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(RaftServerConfigKeys.STORAGE_FREE_SPACE_MIN_DEFAULT)
                .build();
        storage.initialize();
        return storage;
    }

    private static RaftServer server(TestPeer peer) {
        return peer.consensus.localPeer().server();
    }

    private static RaftLog log(TestPeer peer) {
        return peer.consensus.localPeer().division().getRaftLog();
    }

    private static LogEntryProto[] entries(LeaderRequests leader, long term, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> leader.entry(term, index, CHANGES_NOTHING))
                .toArray(LogEntryProto[]::new);
    }
}
