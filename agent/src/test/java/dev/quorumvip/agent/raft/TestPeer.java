package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.Daemon;
import org.apache.ratis.util.JmxRegister;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.LoggerFactory;

/** A node's consensus in a test, with what its listener was told. */
final class TestPeer implements Consensus.Listener, AutoCloseable {
    static final UUID CLUSTER = new UUID(7, 7);

    /** Ends a test that waits for what never comes. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Duration NEVER = Duration.ofDays(10);
    private static final Duration SILENCE = Duration.ofMillis(200);

    /**
     * Heartbeats come ten times a second, but no time-out ends within a test. So the leader changes only when the test
     * asks for it ({@link #elect}, {@link #handOver}), however long the process or its disk stalls.
     */
    static final RatisConfig.Timing TIMING =
            new RatisConfig.Timing(SILENCE, NEVER, LIMIT, LIMIT.multipliedBy(5), LIMIT);

    /** For a peer whose proposals must all fail. */
    static final RatisConfig.Timing IMPATIENT =
            new RatisConfig.Timing(SILENCE, NEVER, Duration.ofSeconds(1), TIMING.membership(), LIMIT);

    /** For tests of Raft's own time-outs. The leader may change at any time, and any request may fail. */
    static final RatisConfig.Timing RESTLESS = new RatisConfig.Timing(
            Duration.ofMillis(500), Duration.ofSeconds(1), IMPATIENT.proposal(), Duration.ofSeconds(1), LIMIT);

    static {
        // Peers of tests that run side by side have the same names.
        ((Logger) LoggerFactory.getLogger(JmxRegister.class)).setLevel(Level.OFF);
    }

    /** An entry, with the state that it was applied to. */
    record Step(ClusterState before, Applied now) {}

    final NodeId id;
    final RaftMember member;
    final SlowDisk disk;
    final CompletableFuture<ConsensusFailure> failure = new CompletableFuture<>();
    final CompletableFuture<Void> removed = new CompletableFuture<>();
    volatile Leadership told = new Leadership(false, null, 0);
    volatile Applied applied = new Applied(-1, ClusterState.unfounded());
    /** Each entry that its listener was told of. */
    final List<Step> steps = Collections.synchronizedList(new ArrayList<>());

    /** Each snapshot that its listener was told of. */
    final List<Applied> restored = Collections.synchronizedList(new ArrayList<>());

    /** Said to every proposal that this peer is to make an entry of. */
    volatile Optional<Instant> entryTime = Optional.empty();

    volatile Optional<String> objection = Optional.empty();

    private final List<Applied> seen = Collections.synchronizedList(new ArrayList<>());
    private final RatisConfig.Timing timing;
    final RatisConsensus consensus;

    private TestPeer(
            long id,
            Path directory,
            RaftMember member,
            RatisConfig.Start start,
            SortedMap<NodeId, RaftMember> voters,
            RatisConfig.Timing timing,
            PortSecurity security,
            Duration sync) {
        this(id, directory, member, start, voters, timing, security, new SlowDisk(sync));
    }

    private TestPeer(
            long id,
            Path directory,
            RaftMember member,
            RatisConfig.Start start,
            SortedMap<NodeId, RaftMember> voters,
            RatisConfig.Timing timing,
            PortSecurity security,
            SlowDisk disk) {
        this.disk = disk;
        this.id = new NodeId(id);
        this.member = member;
        this.timing = timing;
        RatisConfig config = new RatisConfig(
                this.id,
                member.address(),
                CLUSTER,
                directory,
                member.incarnation(),
                start,
                voters,
                timing,
                security,
                SocketChannel::open,
                disk);
        this.consensus = new RatisConsensus(
                config,
                this,
                question -> (id + " heard " + new String(question, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #TIMING}, for a leader whose transfers of leadership must all fail. */
    static RatisConfig.Timing givingUpTransfers() {
        return new RatisConfig.Timing(SILENCE, NEVER, LIMIT, TIMING.membership(), Duration.ofMillis(100));
    }

    static TestPeer founder(long id, Path directory) throws Exception {
        return started(id, directory, member(1), RatisConfig.Start.FOUND, new TreeMap<>());
    }

    static TestPeer joiner(long id, Path directory, TestPeer... voters) throws Exception {
        return started(id, directory, member(1), RatisConfig.Start.JOIN, members(voters));
    }

    static TestPeer started(
            long id, Path directory, RaftMember member, RatisConfig.Start start, SortedMap<NodeId, RaftMember> voters)
            throws Exception {
        return started(new TestPeer(id, directory, member, start, voters, TIMING, PortSecurity.none(), Duration.ZERO));
    }

    private static TestPeer started(TestPeer peer) throws Exception {
        peer.consensus.start();
        return peer;
    }

    /** One with other time-outs. */
    static TestPeer timed(
            RatisConfig.Timing timing, long id, Path directory, RatisConfig.Start start, TestPeer... voters)
            throws Exception {
        return started(new TestPeer(
                id, directory, member(1), start, members(voters), timing, PortSecurity.none(), Duration.ZERO));
    }

    /** One whose syncs take that long. */
    static TestPeer slow(RatisConfig.Timing timing, long id, Path directory, RatisConfig.Start start, Duration sync)
            throws Exception {
        return started(
                new TestPeer(id, directory, member(1), start, new TreeMap<>(), timing, PortSecurity.none(), sync));
    }

    /** One that runs {@code observer} before and after each sync. */
    static TestPeer observed(long id, Path directory, RatisConfig.Start start, Runnable observer) throws Exception {
        SlowDisk disk = new SlowDisk(Duration.ZERO, () -> {
            observer.run();
            return System.nanoTime();
        });
        return started(
                new TestPeer(id, directory, member(1), start, new TreeMap<>(), TIMING, PortSecurity.none(), disk));
    }

    /** Whether a snapshot is complete, so that a leader would send it. Its files appear earlier. */
    boolean hasSnapshot() {
        return consensus.localPeer().division().getStateMachine().getLatestSnapshot() != null;
    }

    /** Takes a snapshot of all that is applied. */
    void takeSnapshot() throws IOException {
        LocalPeer local = consensus.localPeer();
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                ClientId.randomId(), local.id(), RaftGroupId.valueOf(CLUSTER), 0, LIMIT.toMillis(), 1);
        assertThat(local.server().snapshotManagement(request).isSuccess()).isTrue();
    }

    /** One whose connections are secured. */
    static TestPeer secured(
            RatisConfig.Timing timing,
            long id,
            Path directory,
            PortSecurity security,
            RatisConfig.Start start,
            TestPeer... voters)
            throws Exception {
        return started(new TestPeer(id, directory, member(1), start, members(voters), timing, security, Duration.ZERO));
    }

    /** The same node again, on the same port and directory, as after a restart. */
    static TestPeer again(TestPeer before, Path directory) throws Exception {
        return again(before, directory, before.timing);
    }

    static TestPeer again(TestPeer before, Path directory, RatisConfig.Timing timing) throws Exception {
        return started(new TestPeer(
                before.id.value(),
                directory,
                before.member,
                RatisConfig.Start.JOIN,
                new TreeMap<>(),
                timing,
                PortSecurity.none(),
                before.disk.delay()));
    }

    static RaftMember member(long incarnation) {
        return new RaftMember(new ClusterAddress(InetAddress.getLoopbackAddress(), Ports.free()), incarnation);
    }

    static SortedMap<NodeId, RaftMember> members(TestPeer... peers) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>();
        for (TestPeer peer : peers) {
            members.put(peer.id, peer.member);
        }
        return members;
    }

    /** Adds the others to the leader's group, one by one. */
    static void grow(TestPeer leader, TestPeer... others) throws Exception {
        SortedMap<NodeId, RaftMember> members = members(leader);
        for (TestPeer other : others) {
            members.put(other.id, other.member);
            leader.change(members);
            eventually("it may lead", () -> other.consensus.localPeer().lifeCycle() == LifeCycle.State.RUNNING);
        }
    }

    void change(SortedMap<NodeId, RaftMember> members) throws Exception {
        consensus.changeRaftMembers(members).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    void handOver(TestPeer successor) throws Exception {
        consensus.transferLeadership(successor.id).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        eventually(successor.id + " leads", successor::leads);
    }

    /** Unless one of these peers leads, makes the one with the newest log a candidate. Returns the leader. */
    static TestPeer elect(TestPeer... peers) {
        List<LocalPeer> all =
                Arrays.stream(peers).map(peer -> peer.consensus.localPeer()).toList();
        eventually("one is elected", () -> {
            if (all.stream().allMatch(peer -> peer.info().isFollower())) {
                LocalPeer newest = Collections.max(
                        all,
                        Comparator.comparing(
                                peer -> peer.division().getRaftLog().getLastEntryTermIndex(),
                                Comparator.nullsFirst(Comparator.naturalOrder())));
                new RaftTimeouts(newest.division()).startElection();
            }
            return Arrays.stream(peers).anyMatch(TestPeer::leads);
        });
        return leaderOf(peers);
    }

    /** Makes one attempt to write, at this peer only. */
    RaftClientReply submit(Command command) {
        LocalPeer local = consensus.localPeer();
        return local.submit(RaftClientRequest.newBuilder()
                        .setClientId(ClientId.randomId())
                        .setServerId(local.id())
                        .setGroupId(RaftGroupId.valueOf(CLUSTER))
                        .setMessage(Message.valueOf(ByteString.copyFrom(LogCodec.encodeEntry(List.of(command)))))
                        .setType(RaftClientRequest.writeRequestType())
                        .build())
                .join();
    }

    List<Outcome> propose(Command... commands) throws Exception {
        return consensus.propose(List.of(commands)).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    void foundCluster() throws Exception {
        assertThat(propose(found())).containsExactly(new Outcome.Accepted());
    }

    Command.Found found() {
        return new Command.Found(CLUSTER, id, "n" + id, member.address());
    }

    /** All that its listener was told was applied, oldest first. */
    List<Applied> seen() {
        synchronized (seen) {
            return List.copyOf(seen);
        }
    }

    boolean leads() {
        return consensus.leadership().leading();
    }

    boolean hasVip(String name) {
        return consensus.applied().state().vip(name).isPresent();
    }

    static TestPeer leaderOf(TestPeer... peers) {
        List<TestPeer> leading = new ArrayList<>();
        eventually(
                "one leads",
                () -> Arrays.stream(peers)
                        .filter(TestPeer::leads)
                        .findFirst()
                        .map(leading::add)
                        .isPresent());
        return leading.getFirst();
    }

    static void eventually(String what, BooleanSupplier holds) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() > end) {
                fail("not within " + LIMIT.toSeconds() + " s: " + what);
            }
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                fail("interrupted");
            }
        }
    }

    @Override
    public void applied(ClusterState before, Applied now) {
        steps.add(new Step(before, now));
        seen.add(now);
        applied = now;
    }

    @Override
    public void restored(Applied now) {
        restored.add(now);
        seen.add(now);
        applied = now;
    }

    @Override
    public void leadershipChanged(Leadership now) {
        told = now;
    }

    @Override
    public void failed(ConsensusFailure why) {
        failure.complete(why);
    }

    @Override
    public Optional<String> objection(ClusterState state, List<Command> proposal) {
        return objection;
    }

    @Override
    public Optional<Instant> entryTime() {
        return entryTime;
    }

    @Override
    public void removedFromGroup() {
        removed.complete(null);
    }

    @Override
    public void close() {
        consensus.close();
        if (failure.isDone()) {
            // Ratis records a thread's exception for the whole process, where the next test's peers would find it.
            ThreadGroup threads = consensus.localPeer().division().getThreadGroup();
            eventually(
                    "its threads have ended or are idle",
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread instanceof Daemon
                                    && threads.equals(thread.getThreadGroup())
                                    && thread.getState() != Thread.State.TIMED_WAITING));
        }
    }

    /** Side by side, because each takes up to a second. */
    static void closeAll(Collection<TestPeer> peers) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Object> closed : threads.invokeAll(
                    peers.stream().map(peer -> Executors.callable(peer::close)).toList())) {
                closed.get();
            }
        }
    }
}
