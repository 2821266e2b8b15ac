package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process's peer in a {@link SimulatedGroup}. After a start it shows its last snapshot, until it has a leader. */
final class SimulatedPeer implements Consensus {
    private static final Duration ASK_AGAIN = Duration.ofMillis(50);

    /** The Raft log on a machine's disk: a prefix of its cluster's. */
    static final class Stored {
        final UUID clusterId;
        final long incarnation;
        int index;

        /** The branch of the log that this peer continues alone after a rollback. */
        Optional<SimulatedGroup> branch = Optional.empty();

        Stored(UUID clusterId, long incarnation) {
            this.clusterId = clusterId;
            this.incarnation = incarnation;
        }

        Stored copy() {
            Stored copy = new Stored(clusterId, incarnation);
            copy.index = index;
            return copy;
        }
    }

    private final AdministeredCluster cluster;
    private final SingleHolderSimulation world;
    private final SimulatedNode process;
    private final Stored disk;
    private final NodeId node;
    private final RaftMember member;
    private final SimulatedGroup group;
    private Leadership leadership = new Leadership(false, null, 0);
    private Leadership told = leadership;
    private int applied;
    private int applying;
    private int configured;
    private boolean closed;

    /** The peer founds its group if there is none. */
    SimulatedPeer(AdministeredCluster cluster, SimulatedNode process, Stored disk) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.process = process;
        this.disk = disk;
        this.node = process.self;
        this.member = new RaftMember(process.machine.address, disk.incarnation);
        this.applied = world.chance.below(2) == 0 ? disk.index : world.chance.below(disk.index + 1);
        this.applying = applied;
        SimulatedGroup known = disk.branch.orElse(cluster.groups.get(disk.clusterId));
        this.group = known == null ? new SimulatedGroup(world, this) : known;
        this.configured = disk.index;
        cluster.groups.putIfAbsent(disk.clusterId, group);
        group.connect(this);
        watchOwnRemoval();
    }

    NodeId node() {
        return node;
    }

    RaftMember member() {
        return member;
    }

    boolean isIn(SortedMap<NodeId, RaftMember> members) {
        return member.equals(members.get(node));
    }

    boolean isCutOff() {
        return cluster.isCutOff(process.machine);
    }

    int stored() {
        return disk.index;
    }

    void store(int index) {
        if (getsLargePackets()) {
            disk.index = index;
        }
    }

    private boolean getsLargePackets() {
        return !cluster.behindSmallMtu.contains(process.machine);
    }

    /** Applies what it has stored, if it has a leader or has just had one. */
    void follow(@Nullable NodeId leader, long term) {
        Leadership now = new Leadership(node.equals(leader), leader, term);
        int index = leader == null && told.leader() == null ? applying : disk.index;
        if (!now.equals(told) || index != applying) {
            told = now;
            applying = index;
            tell(() -> {
                leadership = now;
                applied = index;
                configured = Math.max(configured, index);
                process.lifecycle().consensusMoved();
            });
        }
    }

    /** As {@code PeerWatch} does, some seconds after the log has said so. */
    private void watchOwnRemoval() {
        boolean left = hasLeftGroup();
        world.time.after(Duration.ofSeconds(2), () -> {
            if (left && hasLeftGroup() && group.leaderFor(this).isPresent()) {
                tell(() -> process.lifecycle().leftRaftGroup());
            } else if (!closed) {
                watchOwnRemoval();
            }
        });
    }

    @Override
    public boolean hasLeftGroup() {
        return group.isRemoving(this) || (disk.index > 0 && !isIn(group.membersAt(disk.index)));
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(List<Command> commands) {
        return call(() -> group.commit(
                this, commands.stream().map(cluster.sabotage::proposed).toList()));
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] question) {
        return call(() -> group.leaderFor(this)
                .filter(any -> getsLargePackets())
                .flatMap(leader -> leader.process.answerAsLeader(question)));
    }

    @Override
    public CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members) {
        return group.beginChange(this, members)
                ? call(() -> Optional.of(members).filter(wanted -> wanted.equals(raftMembers())))
                        .thenAccept(done -> {})
                : CompletableFuture.failedFuture(SimulatedReplica.timeOut());
    }

    @Override
    public CompletableFuture<Void> transferLeadership(NodeId to) {
        return leadership.leading() && group.transferTo(to)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(SimulatedReplica.timeOut());
    }

    @Override
    public void stepDown() {
        if (group.leaderFor(this).equals(Optional.of(this))) {
            group.stepDown();
        }
    }

    /** Tries until there is an answer, or until the caller's patience ends. */
    private <T> CompletableFuture<T> call(Supplier<Optional<T>> attempt) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        long end = world.time.now() + StormPlan.PATIENCE.toNanos();
        world.time.after(world.chance.shortTime(), () -> attempt(attempt, end, answer));
        return answer;
    }

    private <T> void attempt(Supplier<Optional<T>> attempt, long end, CompletableFuture<T> answer) {
        Optional<T> result = closed ? Optional.empty() : attempt.get();
        if (result.isPresent()) {
            // A leader answers after it has applied the entry.
            world.time.after(ASK_AGAIN.dividedBy(2), () -> process.run(() -> answer.complete(result.get())));
        } else if (closed || world.time.now() >= end) {
            process.run(() -> answer.completeExceptionally(SimulatedReplica.timeOut()));
        } else {
            world.time.after(ASK_AGAIN, () -> attempt(attempt, end, answer));
        }
    }

    private void tell(Runnable news) {
        process.run(() -> {
            if (!closed) {
                news.run();
            }
        });
    }

    @Override
    public Applied applied() {
        return new Applied(applied, group.log.at(applied));
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public SortedMap<NodeId, RaftMember> raftMembers() {
        return group.membersAt(configured);
    }

    @Override
    public void useVoters(SortedMap<NodeId, RaftMember> voters) {}

    @Override
    public void reachableAgain(NodeId other) {}

    @Override
    public void close() {
        closed = true;
        group.disconnect(this);
    }
}
