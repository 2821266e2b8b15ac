package dev.quorumvip.agent.raft.peer;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.events.ClusterEvents;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeParts;
import dev.quorumvip.agent.raft.RatisConfig;
import dev.quorumvip.agent.raft.RatisConsensus;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.raft.transport.PeerClient.SocketSource;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.api.ClusterEvent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, replaces and stops this node's Raft peer. That may take seconds, so it happens on a separate thread.
 *
 * <p>All methods must be called on the agent's loop.
 */
public final class RaftPeerSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(RaftPeerSupervisor.class);

    /** How long a peer that is being replaced waits for the leader's answers. Without them, clients get 503. */
    private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(1);

    /** How long to defer the replay of earlier events after startup, because they are only informational. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final NodeParts parts;
    private final RatisConfig.Timing timing;
    private final SocketSource sockets;
    private final DiskLatency disk;
    private final ClusterPort port;
    private final SwitchedConsensus consensus;
    private final AgentLoop loop;
    private final FaultHandler faults;
    private final EventLog events;
    private final UnaryOperator<byte[]> answers;

    private final Runnable leftGroup;
    private final AgentLoop.Signal moved;
    private final RaftPeerStarter starter;
    private SortedMap<NodeId, RaftMember> voters = new TreeMap<>();

    /**
     * @param answers answers the queries of other nodes while this node leads
     * @param changed called when new log entries were applied, or the leader has changed
     * @param leftGroup called when this peer has been removed from the Raft group
     */
    public RaftPeerSupervisor(
            NodeParts parts,
            RatisConfig.Timing timing,
            SocketSource sockets,
            DiskLatency disk,
            ClusterPort port,
            SwitchedConsensus consensus,
            FaultHandler faults,
            EventLog events,
            UnaryOperator<byte[]> answers,
            Runnable changed,
            Runnable leftGroup) {
        this.parts = parts;
        this.timing = timing;
        this.sockets = sockets;
        this.disk = disk;
        this.port = port;
        this.consensus = consensus;
        this.loop = parts.loop();
        this.faults = faults;
        this.events = events;
        this.answers = answers;

        this.leftGroup = leftGroup;
        this.moved = loop.signal(changed);
        this.starter = new RaftPeerStarter(
                Executors.newSingleThreadExecutor(
                        Threads.essential("raft-start").factory()),
                loop::deliver,
                ANSWERS_WITHIN,
                failure -> faults.fault("the Raft peer cannot start", failure));
    }

    /**
     * Starts a peer with this incarnation number. It replaces the previous peer, even one that is still starting.
     *
     * @param founds whether the peer must initialize a new log if it has none
     */
    public void start(Membership membership, boolean founds, Runnable started) {
        consensus.expectNext();
        consensus.use(null);
        RatisConfig peerConfig = new RatisConfig(
                parts.self(),
                parts.address(),
                membership.clusterId(),
                port.raftDirectory(),
                membership.raftIncarnation(),
                founds ? RatisConfig.Start.FOUND : RatisConfig.Start.JOIN,
                voters,
                timing,
                port.security(),
                sockets,
                disk);
        starter.start(
                () -> new RatisConsensus(peerConfig, new Listener(), answers), peer -> use(peer, membership, started));
    }

    private void use(RatisConsensus peer, Membership membership, Runnable started) {
        consensus.use(peer);
        consensus.useVoters(voters);
        LOG.atInfo().addKeyValue("incarnation", membership.raftIncarnation()).log("Raft peer started");
        loop.after(SETTLING, () -> Threads.task("earlier-events").start(() -> tellEarlier(peer)));
        started.run();
        moved.raise();
    }

    /** Adds the events from before this start. The peer started from a snapshot, which contains only their result. */
    private void tellEarlier(RatisConsensus peer) {
        List<ClusterEvent> earlier = new ArrayList<>();
        try {
            long after = peer.applyEarlier(
                    (before, now) -> earlier.addAll(ClusterEvents.between(now.index(), now.at(), before, now.state())));
            events.earlier(after, earlier);
        } catch (IOException e) {
            if (consensus.inUse()) {
                LOG.atInfo().addKeyValue("reason", e.getMessage()).log("events from before startup are not available");
            }
        }
    }

    public void stop() {
        consensus.use(null);
        starter.stop();
    }

    /** Runs {@code then} on another thread, once the peer that was stopped has closed its files and its port. */
    public void afterStop(Runnable then) {
        starter.afterStop(then);
    }

    public void useVoters(VoterSet known) {
        SortedMap<NodeId, RaftMember> next = new TreeMap<>();
        known.members().forEach((node, where) -> {
            RaftMember member = consensus.raftMembers().get(node);
            next.put(node, member == null ? new RaftMember(where, 1) : member);
        });
        voters = next;
        consensus.useVoters(next);
    }

    private final class Listener implements Consensus.Listener {
        /** Wakes the loop before it records the events, because nothing waits for the events. */
        @Override
        public void applied(ClusterState before, Consensus.Applied now) {
            moved.raise();
            events.append(now.index(), ClusterEvents.between(now.index(), now.at(), before, now.state()));
        }

        @Override
        public void restored(Consensus.Applied now) {
            moved.raise();
            events.restored(now.index());
        }

        @Override
        public void leadershipChanged(Consensus.Leadership leadership) {
            moved.raise();
        }

        @Override
        public void failed(ConsensusFailure failure) {
            faults.fault("the Raft peer has failed", failure);
        }

        @Override
        public void removedFromGroup() {
            loop.deliver(leftGroup);
        }

        @Override
        public Optional<String> objection(ClusterState state, List<Command> proposal) {
            return parts.leaseVoter().objection(state, proposal);
        }

        @Override
        public Optional<Instant> entryTime() {
            return Optional.of(parts.wallClock().instant());
        }
    }
}
