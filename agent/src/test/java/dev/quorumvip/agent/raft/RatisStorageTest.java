package dev.quorumvip.agent.raft;

import static dev.quorumvip.agent.raft.TestPeer.again;
import static dev.quorumvip.agent.raft.TestPeer.founder;
import static dev.quorumvip.agent.raft.TestPeer.grow;
import static dev.quorumvip.agent.raft.TestPeer.joiner;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.runtime.log.LeaderRefusedException;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.agent.testkit.TestConcurrently;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.WholeFileStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@ResourceLock(value = RatisStorageTest.RATIS, mode = ResourceAccessMode.READ, target = ResourceLockTarget.CHILDREN)
class RatisStorageTest {
    /** Ratis keeps the failure of a thread, and injected code, for the whole process. Tests that cause either run alone. */
    static final String RATIS = "Ratis";

    /** Where Ratis runs a test's code: when a snapshot has arrived, and before any of it is written. */
    private static final String INSTALL_SNAPSHOT = "RaftServerImpl.installSnapshot";

    private final Path directory;
    private final List<TestPeer> open = new ArrayList<>();

    RatisStorageTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closeAll() throws Exception {
        TestPeer.closeAll(open);
    }

    private TestPeer opened(TestPeer peer) {
        open.add(peer);
        return peer;
    }

    /** A node that founded, wrote something, and stopped. */
    private TestPeer stopped() throws Exception {
        TestPeer one = founder(1, directory);
        one.propose(one.found(), new Command.SetVip("a", VipDefinition.of(VipAddress.parse("192.0.2.1/24"))));
        one.close();
        return one;
    }

    private Path current() {
        return directory.resolve("1").resolve(TestPeer.CLUSTER.toString()).resolve("current");
    }

    private List<Path> log() throws IOException {
        try (var files = Files.list(current())) {
            return files.filter(f -> f.getFileName().toString().startsWith("log_"))
                    .toList();
        }
    }

    private Path logWith(String text) throws IOException {
        for (Path file : log()) {
            if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                return file;
            }
        }
        throw new AssertionError("no " + text + " in " + log());
    }

    @TestConcurrently
    void portInUse() throws Exception {
        TestPeer one = stopped();
        try (ServerSocket taken = new ServerSocket(
                one.member.address().port(), 1, one.member.address().ip())) {
            assertThat(taken.isBound()).isTrue();
            assertThatThrownBy(() -> again(one, directory))
                    .isInstanceOf(ConsensusFailure.class)
                    .hasMessageContaining("cannot listen on TCP " + one.member.address());
        }
        assertThat(opened(again(one, directory)).consensus.leadership()).isNotNull();
    }

    @TestConcurrently
    void directoryInUse() throws Exception {
        TestPeer one = opened(founder(1, directory));
        RaftMember elsewhere = TestPeer.member(1);

        assertThatThrownBy(() -> TestPeer.started(1, directory, elsewhere, RatisConfig.Start.JOIN, new TreeMap<>()))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("is in use by another process");
        assertThat(one.propose(one.found())).containsExactly(new Outcome.Accepted());
    }

    @TestConcurrently
    void damagedLogEntry() throws Exception {
        TestPeer one = stopped();
        Path log = logWith("set-vip");
        byte[] bytes = Files.readAllBytes(log);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        bytes[text.indexOf("set-vip")] ^= 1;
        Files.write(log, bytes);

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("cannot be read")
                .hasMessageContaining("wipe the whole data directory");
    }

    @TestConcurrently
    void tornLastEntryIsCutOff() throws Exception {
        TestPeer one = stopped();
        Path log = logWith("set-vip");
        byte[] bytes = Files.readAllBytes(log);
        int last = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("set-vip");
        Files.write(log, java.util.Arrays.copyOf(bytes, last));

        TestPeer back = opened(again(one, directory));
        TestPeer.eventually("it leads", back::leads);
        assertThat(back.hasVip("a")).isFalse();
    }

    @TestConcurrently
    void garbageInsteadOfTheVote() throws Exception {
        TestPeer one = stopped();
        Files.writeString(current().resolve("raft-meta"), "votedFor=\\u00zz\nterm=x\n");

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("cannot start with the Raft log")
                .hasMessageContaining("If the log is damaged");
    }

    @TestConcurrently
    void damagedConfiguration() throws Exception {
        TestPeer one = stopped();
        Files.write(current().resolve("raft-meta.conf"), new byte[] {1, 2, 3});

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("configuration")
                .hasMessageContaining("damaged");
    }

    /** As when a leader's snapshot arrives while an entry is applied. */
    @TestConcurrently
    void twoThreadsMayWriteTheConfiguration() throws Exception {
        TestPeer one = opened(TestPeer.joiner(1, directory));
        WholeFileStorage storage =
                (WholeFileStorage) one.consensus.localPeer().division().getRaftStorage();
        LogEntryProto group = new LeaderRequests(one).group(1, 0);
        Callable<?> writes =
                Executors.callable(() -> IntStream.range(0, 50).forEach(i -> storage.writeRaftConfiguration(group)));

        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<?> written : List.of(threads.submit(writes), threads.submit(writes))) {
                written.get();
            }
        }

        assertThat(current().resolve("raft-meta.conf")).hasBinaryContent(group.toByteArray());
        assertThat(one.failure).isNotDone();
    }

    @TestConcurrently
    void missingLogIsNotMadeAnew() throws Exception {
        TestPeer one = stopped();
        removeBelow(directory.resolve("1"));

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("the Raft log is gone");
        assertThatThrownBy(() -> TestPeer.started(1, directory, one.member, RatisConfig.Start.FOUND, new TreeMap<>()))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("the Raft log is gone");
    }

    @TestConcurrently
    void missingEntriesAreNotTakenForAnEmptyLog() throws Exception {
        TestPeer one = stopped();
        for (Path file : log()) {
            Files.delete(file);
        }

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("the entries of the Raft log are gone");
    }

    @TestConcurrently
    void olderIncarnationIsNotUsedAgain() throws Exception {
        TestPeer one = stopped();
        RaftMember next = new RaftMember(one.member.address(), 2);
        TestPeer.started(1, directory, next, RatisConfig.Start.JOIN, new TreeMap<>())
                .close();

        assertThat(directory.resolve("1")).doesNotExist();
        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("/2 has replaced it");
    }

    @TestConcurrently
    void anOlderLogThatCannotBeDeletedYetDoesNotStopTheNextPeer() throws Exception {
        TestPeer one = stopped();
        // Deleting it fails as it does when the former peer has just written another file.
        Path marker = directory.resolve("1.started");
        Files.delete(marker);
        Path inTheWay = Files.createDirectories(marker.resolve("in-the-way"));
        RaftMember next = new RaftMember(one.member.address(), 2);

        TestPeer two = TestPeer.started(1, directory, next, RatisConfig.Start.JOIN, new TreeMap<>());
        two.close();
        assertThat(two.failure).isNotDone();

        Files.delete(inTheWay);
        again(two, directory).close();
        assertThat(marker).doesNotExist();
    }

    @TestConcurrently
    void directoryThatIsAFile() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "");

        assertThatThrownBy(() -> founder(1, file))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("cannot use the Raft directory");
    }

    @TestConcurrently
    @ResourceLock(RATIS)
    void logThatCannotBeWrittenIsReported() throws Exception {
        TestPeer one = opened(founder(1, directory));
        one.foundCluster();
        // As with a full disk: the log's next file cannot be made, whichever entry it begins with.
        for (int index = 5; index < 2_000; index++) {
            Files.createSymbolicLink(current().resolve("log_inprogress_" + index), Path.of("/nowhere/at/all"));
        }

        assertThat(failureWhileWriting(one)).hasMessageContaining("cannot write the Raft log");
        TestPeer.eventually("it leads no more", () -> !one.told.leading());
    }

    @TestConcurrently
    @ResourceLock(RATIS)
    void anAppliedEntryThatIsReplacedStopsThePeer() throws Exception {
        TestPeer one = opened(founder(1, directory));
        one.foundCluster();
        StateMachine machine = one.consensus.localPeer().division().getStateMachine();
        long applied = one.consensus.applied().index();

        machine.data().truncate(applied + 1).get(60, TimeUnit.SECONDS);
        assertThat(one.failure).isNotDone();
        assertThat(one.consensus.applied().state().founded()).isTrue();

        machine.data().truncate(applied).get(60, TimeUnit.SECONDS);
        assertThat(one.failure.get(60, TimeUnit.SECONDS)).hasMessageContaining("Restart the agent");
        assertThat(one.consensus.applied().state().founded())
                .as("it tells nothing any more")
                .isFalse();
        assertThatThrownBy(machine::takeSnapshot).isInstanceOf(IOException.class);
    }

    @TestConcurrently
    @ResourceLock(RATIS)
    void logThatIsTakenAwayIsReported() throws Exception {
        TestPeer one = opened(founder(1, directory));
        one.foundCluster();
        removeBelow(directory.resolve("1"));

        assertThat(failureWhileWriting(one)).hasMessageFindingMatch("(Restart|then restart) the agent");
    }

    private static ConsensusFailure failureWhileWriting(TestPeer peer) throws Exception {
        String filler = "x".repeat(20_000);
        Command large = new Command.AddMember(new NodeId(99), filler, ClusterAddress.parse("192.0.2.99:1"));
        while (!peer.failure.isDone()) {
            // The failure may be reported after a proposal was refused.
            CompletableFuture<?> proposed = peer.consensus.propose(List.of(large));
            TestPeer.eventually(
                    "it is written, or the failure is reported",
                    () -> proposed.state() == Future.State.SUCCESS || peer.failure.isDone());
        }
        return peer.failure.join();
    }

    @TestConcurrently
    @ResourceLock(RATIS)
    void entryOfANewerVersionStopsThePeer() throws Exception {
        TestPeer one = stopped();
        append(one, "{\"v\":2,\"commands\":[{\"type\":\"from-the-future\"}]}");

        TestPeer back = opened(again(one, directory, TestPeer.IMPATIENT));

        assertThat(back.failure.get(60, TimeUnit.SECONDS))
                .hasMessageContaining("has version 2")
                .hasMessageContaining("newer version")
                .hasMessageContaining("upgrade this node");
        assertThat(back.hasVip("a")).isTrue();
        long index = back.consensus.applied().index();
        assertThatThrownBy(() -> back.propose(new Command.DeleteVip("a")))
                .cause()
                .isInstanceOf(NoQuorumException.class);
        assertThat(back.consensus.applied().index()).isEqualTo(index);
        assertThat(back.consensus.leadership().leading()).isFalse();
    }

    /** Writes an entry as a version would that knows more. */
    private void append(TestPeer peer, String entry) throws Exception {
        RatisConfig config = new RatisConfig(
                peer.id,
                peer.member.address(),
                TestPeer.CLUSTER,
                directory,
                1,
                RatisConfig.Start.JOIN,
                new TreeMap<>(),
                TestPeer.TIMING,
                PortSecurity.none(),
                SocketChannel::open,
                new DiskLatency(System::nanoTime));
        RaftGroupId group = LocalPeer.groupOf(config);
        try (RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeers.id(peer.id, 1))
                .setGroup(RaftGroup.valueOf(group))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(
                        RatisSettings.properties(config, directory.resolve("1").toFile()))
                .setParameters(RaftTransport.parameters(config))
                .setStateMachine(new BaseStateMachine())
                .build()) {
            server.start();
            new RaftTimeouts(server.getDivision(group)).startElectionIfAlone();
            TestPeer.eventually("it leads", server.getDivision(group).getInfo()::isLeaderReady);
            RaftClientRequest request = RaftClientRequest.newBuilder()
                    .setClientId(ClientId.randomId())
                    .setServerId(server.getId())
                    .setGroupId(group)
                    .setCallId(1)
                    .setMessage(Message.valueOf(entry))
                    .setType(RaftClientRequest.writeRequestType())
                    .build();
            assertThat(server.submitClientRequestAsync(request)
                            .get(60, TimeUnit.SECONDS)
                            .isSuccess())
                    .isTrue();
        }
    }

    @TestConcurrently
    void leaderRefusesToLogWhatItCannotRead() throws Exception {
        TestPeer one = opened(founder(1, directory));
        one.propose(one.found());
        LeaderCalls calls = new LeaderCalls(
                new RatisConfig(
                        one.id,
                        one.member.address(),
                        TestPeer.CLUSTER,
                        directory,
                        1,
                        RatisConfig.Start.JOIN,
                        TestPeer.members(one),
                        TestPeer.TIMING,
                        PortSecurity.none(),
                        SocketChannel::open,
                        new DiskLatency(System::nanoTime)),
                one.consensus.localPeer());
        try (calls) {
            assertThatThrownBy(() -> calls.call(
                                    RaftClientRequest.writeRequestType(),
                                    "{\"v\":2}".getBytes(StandardCharsets.UTF_8),
                                    Duration.ZERO,
                                    answer -> answer)
                            .get(60, TimeUnit.SECONDS))
                    .cause()
                    .isInstanceOf(LeaderRefusedException.class)
                    .hasMessageContaining("has version 2");
        }
        assertThat(one.failure).isNotDone();
        assertThat(one.propose(new Command.SetVip("b", VipDefinition.of(VipAddress.parse("192.0.2.2/24")))))
                .containsExactly(new Outcome.Accepted());
    }

    @TestConcurrently
    void waitingPeerGoesOnWaitingAfterARestart() throws Exception {
        TestPeer one = opened(founder(1, directory.resolve("one")));
        one.propose(one.found());
        TestPeer two = joiner(2, directory.resolve("two"), one);
        two.close();

        TestPeer back = opened(again(two, directory.resolve("two")));
        grow(one, back);

        TestPeer.eventually(
                "it has the state", () -> back.consensus.applied().state().founded());
    }

    /** As after a crash between a leader's snapshot and the configuration that follows it. */
    @TestConcurrently
    void snapshotWithoutItsConfigurationIsFetchedAgain() throws Exception {
        TestPeer one = withSnapshot(directory.resolve("one"));
        TestPeer two = joiner(2, directory.resolve("two"), one);
        two.close();
        Path copy = snapshots(directory.resolve("two"));
        for (Path file : files(snapshots(directory.resolve("one")))) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }

        TestPeer back = opened(again(two, directory.resolve("two")));
        assertThat(back.consensus.applied().state().founded()).isFalse();
        grow(one, back);

        TestPeer.eventually("it has the state", () -> back.hasVip("v1"));
        TestPeer.eventually(
                "it knows the members", () -> back.consensus.raftMembers().equals(TestPeer.members(one, back)));
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"rack 1, left", "${user.name}"})
    void theLogIsInItsDirectoryWhateverThatIsCalled(String name) throws Exception {
        Path odd = directory.resolve(name);
        TestPeer one = withSnapshot(odd.resolve("one"));
        TestPeer two = opened(joiner(2, odd.resolve("two"), one));
        grow(one, two);
        TestPeer.eventually("it has the state", () -> two.hasVip("v1"));
        two.close();

        TestPeer back = opened(again(two, odd.resolve("two")));
        TestPeer.eventually("it has the state again", () -> back.hasVip("v1"));
        assertThat(files(directory)).containsExactly(odd);
    }

    /** 0.1.0 does not start with a snapshot that has no configuration, and users may go back to it. */
    @TestConcurrently
    @ResourceLock(RATIS)
    void theProcessEndsOnlyWhenTheFirstSnapshotIsWhole() throws Exception {
        TestPeer one = withSnapshot(directory.resolve("one"));
        TestPeer two = opened(joiner(2, directory.resolve("two"), one));
        SwitchedConsensus agent = new SwitchedConsensus();
        agent.use(two.consensus);
        Path configuration = snapshots(directory.resolve("two")).resolveSibling("current/raft-meta.conf");
        CompletableFuture<Boolean> wholeAtExit = new CompletableFuture<>();
        CodeInjectionForTesting.put(INSTALL_SNAPSHOT, (peer, leader, request) -> {
            if (agent.inUse()) {
                Thread exit = Thread.ofPlatform().start(() -> {
                    agent.close();
                    wholeAtExit.complete(Files.exists(configuration));
                });
                TestPeer.eventually(
                        "the agent waits or has ended",
                        () -> wholeAtExit.isDone() || exit.getState() == Thread.State.TIMED_WAITING);
            }
            return true;
        });
        try {
            var unused = one.consensus.changeRaftMembers(TestPeer.members(one, two));
            TestPeer.eventually("a snapshot is sent", wholeAtExit::isDone);
        } finally {
            CodeInjectionForTesting.remove(INSTALL_SNAPSHOT);
        }

        assertThat(wholeAtExit).isCompletedWithValue(true);
    }

    @TestConcurrently
    void missingConfiguration() throws Exception {
        TestPeer one = withSnapshot(directory);
        one.close();
        Files.delete(current().resolve("raft-meta.conf"));

        assertThatThrownBy(() -> again(one, directory))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("the Raft configuration is gone")
                .hasMessageContaining("Wipe the whole data directory");
    }

    private TestPeer withSnapshot(Path home) throws Exception {
        TestPeer one = opened(founder(1, home));
        one.propose(one.found());
        for (int i = 1; i <= 25; i++) {
            one.propose(new Command.SetVip("v" + i, VipDefinition.of(VipAddress.parse("192.0.2." + i + "/24"))));
        }
        TestPeer.eventually("a quiet log gets a snapshot", one::hasSnapshot);
        return one;
    }

    private static Path snapshots(Path home) {
        return home.resolve("1").resolve(TestPeer.CLUSTER.toString()).resolve("sm");
    }

    private static List<Path> files(Path directory) {
        try (var files = Files.list(directory)) {
            return files.toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void removeBelow(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
