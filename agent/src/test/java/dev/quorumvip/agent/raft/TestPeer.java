package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.fail;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.testkit.Ports;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** A node's consensus in a test, with what its listener was told. */
final class TestPeer implements Consensus.Listener, AutoCloseable {
    static final UUID CLUSTER = new UUID(7, 7);

    /**
     * So long that a leader mostly stays one while other tests have the processors, and that a proposal is answered by
     * the next leader if it does not.
     */
    static final RatisConfig.Timing TIMING = timing(Duration.ofSeconds(30), Duration.ofSeconds(10));

    /** For a peer whose proposals are to fail. */
    static final RatisConfig.Timing IMPATIENT = timing(Duration.ofSeconds(3), Duration.ofSeconds(10));

    /** Ends a test that waits for what never comes. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** An entry, with the state that it was applied to. */
    record Step(ClusterState before, Applied now) {}

    final NodeId id;
    final RaftMember member;
    final CompletableFuture<ConsensusFailure> failure = new CompletableFuture<>();
    final CompletableFuture<Void> removed = new CompletableFuture<>();
    volatile Leadership told = new Leadership(false, null, 0);
    volatile Applied applied = new Applied(-1, ClusterState.unfounded());
    /** Each entry that its listener was told of. */
    final List<Step> steps = Collections.synchronizedList(new ArrayList<>());

    /** Each snapshot that its listener was told of. */
    final List<Applied> restored = Collections.synchronizedList(new ArrayList<>());

    /** Said to every proposal that this peer is to make an entry of. */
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
            PortSecurity security) {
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
                SocketChannel::open);
        this.consensus = new RatisConsensus(
                config,
                this,
                question -> (id + " heard " + new String(question, StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #TIMING}, but for the time that a change of members may take. */
    static RatisConfig.Timing changingWithin(Duration membership) {
        return timing(TIMING.proposal(), membership);
    }

    private static RatisConfig.Timing timing(Duration proposal, Duration membership) {
        return new RatisConfig.Timing(
                Duration.ofMillis(500), Duration.ofSeconds(1), proposal, membership, Duration.ofSeconds(2));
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
        return started(new TestPeer(id, directory, member, start, voters, TIMING, PortSecurity.none()));
    }

    private static TestPeer started(TestPeer peer) throws Exception {
        peer.consensus.start();
        return peer;
    }

    /** One with other time-outs. */
    static TestPeer timed(
            RatisConfig.Timing timing, long id, Path directory, RatisConfig.Start start, TestPeer... voters)
            throws Exception {
        return started(new TestPeer(id, directory, member(1), start, members(voters), timing, PortSecurity.none()));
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
        return started(new TestPeer(id, directory, member(1), start, members(voters), timing, security));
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
                PortSecurity.none()));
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

    /** Another peer may come to lead meanwhile, if processes have to wait for a processor. */
    static void grow(TestPeer first, TestPeer... others) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>(members(first));
        List<TestPeer> group = new ArrayList<>(List.of(first));
        for (TestPeer other : others) {
            members.put(other.id, other.member);
            group.add(other);
            change(members, group.toArray(TestPeer[]::new));
        }
    }

    /** Has whoever leads change the members. */
    static void change(SortedMap<NodeId, RaftMember> members, TestPeer... group) {
        eventually(
                "the members are " + members.keySet(),
                () -> isDone(leaderOf(group).consensus.changeRaftMembers(members)));
    }

    /** Has whoever leads hand leadership over to this one. */
    static void handOver(TestPeer heir, TestPeer... group) {
        eventually(heir.id + " leads", () -> {
            TestPeer leader = leaderOf(group);
            return leader == heir || (isDone(leader.consensus.transferLeadership(heir.id)) && heir.leads());
        });
    }

    /** Whether this succeeds. If not, the leader may have changed meanwhile, and a test asks again. */
    static boolean isDone(CompletableFuture<?> request) {
        try {
            request.get(20, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    List<Outcome> propose(Command... commands) throws Exception {
        return consensus.propose(List.of(commands)).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Founds the cluster, also if this peer is too impatient for a busy machine: the next attempt may be refused then. */
    void foundCluster() {
        eventually("the cluster is founded", () -> {
            var unused = consensus
                    .propose(List.of(found()))
                    .handle((outcomes, failure) -> true)
                    .join();
            return consensus.applied().state().founded();
        });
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
    public void removedFromGroup() {
        removed.complete(null);
    }

    @Override
    public void close() {
        consensus.close();
    }
}
