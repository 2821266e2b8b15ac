package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Raft group of one cluster, by what it needs to make progress. {@link SimulatedRaft} shows what a log may do at its
 * worst; this class shows when it does nothing.
 *
 * <p>Elections and commits need a majority of the group's peers, each with the disk that it joined with. While the group
 * changes, they need a majority of both the old and the new one, as in Ratis. During a partition, at most one side has that.
 */
final class SimulatedGroup {
    private static final Duration TICK = Duration.ofMillis(20);

    final SimulatedLog log = new SimulatedLog(ClusterState::apply);

    private final SingleHolderSimulation world;
    private final List<SimulatedPeer> running = new ArrayList<>();
    private final NavigableMap<Integer, SortedMap<NodeId, RaftMember>> groups = new TreeMap<>();
    private Optional<SortedMap<NodeId, RaftMember>> next = Optional.empty();
    private @Nullable SimulatedPeer leader;
    private long term;
    private long electsAt;

    SimulatedGroup(SingleHolderSimulation world, SimulatedPeer founder) {
        this.world = world;
        groups.put(0, new TreeMap<>());
        append(new TreeMap<>(Map.of(founder.node(), founder.member())));
        founder.store(log.lastIndex());
        world.time.every(TICK, this::tick);
    }

    /** A group that has only the first entries of another one. */
    SimulatedGroup(SimulatedGroup original, int lastIndex) {
        this.world = original.world;
        IntStream.rangeClosed(1, lastIndex).forEach(index -> log.append(original.log.entry(index)));
        groups.putAll(original.groups.headMap(lastIndex, true));
        world.time.every(TICK, this::tick);
    }

    void connect(SimulatedPeer peer) {
        running.add(peer);
    }

    void disconnect(SimulatedPeer peer) {
        running.remove(peer);
        if (leader == peer) {
            stepDown();
        }
    }

    /** The leader, if it has a majority and this peer reaches it. */
    Optional<SimulatedPeer> leaderFor(SimulatedPeer peer) {
        boolean side = peer.isCutOff();
        return Optional.ofNullable(leader).filter(leads -> leads.isCutOff() == side && hasMajority(side));
    }

    SortedMap<NodeId, RaftMember> membersAt(int index) {
        return groups.floorEntry(index).getValue();
    }

    /** Whether the removal of this peer has begun, and is not committed yet. */
    boolean isRemoving(SimulatedPeer peer) {
        return peer.isIn(membersAt(log.lastIndex()))
                && next.filter(wanted -> !peer.isIn(wanted)).isPresent();
    }

    void stepDown() {
        leader = null;
        electsAt = world.time.now()
                + Duration.ofMillis(300 + world.chance.below(400)).toNanos();
    }

    boolean transferTo(NodeId node) {
        Optional<SimulatedPeer> successor =
                peers().filter(peer -> peer.node().equals(node)).findFirst();
        successor.ifPresent(this::elect);
        return successor.isPresent();
    }

    /** Empty if there is no leader with a majority, or if it does not take the entry. */
    Optional<List<Outcome>> commit(SimulatedPeer asker, List<Command> commands) {
        if (leaderFor(asker).isEmpty() || log.newest().missingLevel(commands).isPresent()) {
            return Optional.empty();
        }
        List<Outcome> outcomes =
                log.append(commands.stream().map(this::asFounded).toList());
        world.tell("entry " + log.lastIndex() + " " + commands + " " + outcomes);
        peers().forEach(peer -> peer.store(log.lastIndex()));
        return Optional.of(outcomes);
    }

    private Command asFounded(Command command) {
        return world.justUpgraded && command instanceof Command.Found found
                ? new Command.Found(
                        found.clusterId(),
                        found.founder(),
                        found.name(),
                        found.address(),
                        found.numbersAbove(),
                        Optional.of(FeatureLevel.BASE))
                : command;
    }

    /** Begins a change of one peer, which any later leader completes. A new peer has to run; a removal is not checked. */
    boolean beginChange(SimulatedPeer asker, SortedMap<NodeId, RaftMember> wanted) {
        SortedMap<NodeId, RaftMember> now = membersAt(log.lastIndex());
        boolean byOne = Math.abs(wanted.size() - now.size()) == 1
                && (wanted.entrySet().containsAll(now.entrySet())
                        || now.entrySet().containsAll(wanted.entrySet()));
        boolean caughtUp = wanted.size() < now.size()
                || connected(asker.isCutOff())
                        .anyMatch(peer -> peer.isIn(wanted) && !peer.isIn(now) && !peer.hasLeftGroup());
        if (!byOne || !caughtUp || next.isPresent() || !leaderFor(asker).equals(Optional.of(asker))) {
            return false;
        }
        next = Optional.of(wanted);
        world.tell("Raft group begins to change to " + wanted.keySet());
        return true;
    }

    private void tick() {
        if (leader == null ? !hasMajority(true) && !hasMajority(false) : !hasMajority(leader.isCutOff())) {
            stepDown();
        } else if (leader == null && world.time.now() >= electsAt) {
            int newest = peers().mapToInt(SimulatedPeer::stored).max().orElseThrow();
            List<SimulatedPeer> able =
                    peers().filter(peer -> peer.stored() == newest).toList();
            elect(able.get(world.chance.below(able.size())));
        } else if (leader != null && next.isPresent()) {
            completeChange(next.get());
        }
        SimulatedPeer leads = leader;
        for (SimulatedPeer peer : List.copyOf(running)) {
            if (leads != null && isPeer(peer) && peer.isCutOff() == leads.isCutOff()) {
                peer.store(log.lastIndex());
                peer.follow(leads.node(), term);
            } else {
                peer.follow(null, term);
            }
        }
    }

    private void elect(SimulatedPeer peer) {
        leader = peer;
        term++;
    }

    private void completeChange(SortedMap<NodeId, RaftMember> wanted) {
        List<SimulatedPeer> before = peers().toList();
        append(wanted);
        next = Optional.empty();
        for (SimulatedPeer peer : before) {
            // A peer that is removed does not always get the entry that says so.
            if (peer.isIn(wanted) || peer == leader || world.chance.below(4) > 0) {
                peer.store(log.lastIndex());
            }
        }
        if (leader != null && !leader.isIn(wanted)) {
            stepDown();
        }
    }

    private void append(SortedMap<NodeId, RaftMember> members) {
        log.append(List.of());
        groups.put(log.lastIndex(), members);
        world.tell("entry " + log.lastIndex() + " Raft group " + members.keySet());
    }

    /** Those on the side of the leader, or on the side that can elect one. */
    private Stream<SimulatedPeer> peers() {
        return connected(leader == null ? hasMajority(true) : leader.isCutOff()).filter(this::isPeer);
    }

    private Stream<SimulatedPeer> connected(boolean cutOff) {
        return running.stream().filter(peer -> peer.isCutOff() == cutOff);
    }

    private boolean isPeer(SimulatedPeer peer) {
        return peer.isIn(membersAt(log.lastIndex())) || next.filter(peer::isIn).isPresent();
    }

    private boolean hasMajority(boolean cutOff) {
        return hasMajority(cutOff, membersAt(log.lastIndex())) && (next.isEmpty() || hasMajority(cutOff, next.get()));
    }

    private boolean hasMajority(boolean cutOff, SortedMap<NodeId, RaftMember> group) {
        int present = 0;
        for (SimulatedPeer peer : running) {
            present += peer.isCutOff() == cutOff && peer.isIn(group) ? 1 : 0;
        }
        return present > group.size() / 2;
    }
}
