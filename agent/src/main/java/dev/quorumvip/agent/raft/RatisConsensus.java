package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Consensus} with an in-process Apache Ratis peer.
 *
 * <p>Every member runs a peer. A non-voter's peer waits with an empty log and forwards its proposals to the voters. The leader
 * adds the peer with {@link #changeRaftMembers} when the member becomes a voter. A peer that was removed from the group cannot be
 * reused: its node closes this object and creates another with the next incarnation.
 */
public final class RatisConsensus implements Consensus {
    private static final Logger log = LoggerFactory.getLogger(RatisConsensus.class);

    /** The timeout for founding. A founder needs only its own vote. */
    private static final Duration FOUNDING = Duration.ofSeconds(10);

    /** Two terms and the election timeout between them, because Ratis steps down after a pause of the process. */
    private static final int FOUNDING_SYNCS = 2 * SlowestDisk.REQUEST_SYNCS + ElectionTimeouts.MAX_SYNCS;

    /** The other peers may have heard from the leader a little later than this one. */
    private static final Duration HEARD_LATER = Duration.ofMillis(10);

    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final RatisConfig config;
    private final ListenerCalls events;
    private final LogStateMachine machine;
    private final RaftDirectory directory;
    private final RaftWrites writes;

    private final AtomicBoolean startsElection = new AtomicBoolean();

    private volatile @Nullable Running running;

    /** The parts that exist between {@link #start} and {@link #close}. */
    private record Running(
            LocalPeer peer, LeaderCalls calls, GroupChanges changes, PeerWatch watch, RaftTimeouts timeouts) {}

    /** @param queries answers a {@link #query} while this node leads; called on the library's threads */
    public RatisConsensus(RatisConfig config, Listener listener, UnaryOperator<byte[]> queries) {
        this.config = config;
        this.events = new ListenerCalls(listener);
        this.machine = new LogStateMachine(queries, events);
        this.directory = new RaftDirectory(config);
        this.writes = new RaftWrites(directory, config.disk(), events::failed);
    }

    /**
     * Starts the peer. Call only once. A founder is the leader when this returns.
     *
     * @throws ConsensusFailure if the port is in use, or the Raft log is locked, damaged, missing or not writable
     */
    public void start() throws ConsensusFailure {
        directory.prepare();
        boolean founding = config.start() == RatisConfig.Start.FOUND && !directory.hasStartedBefore();
        LocalPeer peer = startPeer(founding);
        GroupChanges changes = new GroupChanges(config, peer);
        Running started = new Running(
                peer,
                new LeaderCalls(config, peer),
                changes,
                new PeerWatch(config, peer, changes, writes, events),
                new RaftTimeouts(peer.division()));
        running = started;
        started.timeouts().startElectionIfAlone();
        try {
            if (founding) {
                peer.disks().await(machine.firstLeadership(), FOUNDING, FOUNDING_SYNCS);
            }
            directory.markStarted();
        } catch (IOException | TimeoutException | ExecutionException e) {
            close();
            String why = e instanceof TimeoutException
                    ? "this node did not become the leader within "
                            + peer.disks().extend(FOUNDING, FOUNDING_SYNCS).toSeconds() + " s"
                    : Causes.text(e);
            throw new ConsensusFailure("cannot create the Raft log in " + config.directory() + ": " + why, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw new ConsensusFailure("interrupted while starting the Raft peer", e);
        }
        removeOlder();
        machine.startWith(peer.peers());
        events.started(peer::leadership);
        started.watch().start();
    }

    /**
     * Deletes older Raft logs. This can fail while the previous peer still writes there: a removed peer closes itself
     * asynchronously, and applies all committed entries first.
     */
    private void removeOlder() {
        try {
            directory.removeOlder();
        } catch (IOException | UncheckedIOException e) {
            log.atWarn()
                    .addKeyValue("reason", Causes.text(e))
                    .log("an old Raft log could not be deleted; the next start tries again");
        }
    }

    private LocalPeer startPeer(boolean founding) throws ConsensusFailure {
        try {
            return LocalPeer.start(config, directory.storage(), founding, machine, writes);
        } catch (ConsensusFailure e) {
            // The state machine's own failure describes problems with an entry or a snapshot better than Ratis'
            // exception.
            ConsensusFailure cause = events.failure();
            throw cause == null ? e : cause;
        }
    }

    /**
     * Replays the entries that precede this peer's initial snapshot, as far as they are still on disk.
     *
     * @param entry receives the state before and after each entry
     * @return the index before the first replayed entry
     * @throws IOException if the disk cannot be read, or the peer has been closed
     */
    public long applyEarlier(BiConsumer<ClusterState, Applied> entry) throws IOException {
        try {
            return machine.applyEarlier(running().peer().division().getRaftLog(), entry);
        } catch (IllegalStateException e) {
            throw new IOException(e);
        }
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(List<Command> commands) {
        return propose(commands, Duration.ZERO);
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(List<Command> commands, Duration extraTime) {
        byte[] entry = LogCodec.encodeEntry(commands);
        if (commands.isEmpty() || entry.length > RatisSettings.ENTRY_BYTES_MAX) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(commands.size() + " commands in "
                    + entry.length + " bytes are not a valid log entry: an entry has at least one command and at most "
                    + RatisSettings.ENTRY_BYTES_MAX + " bytes"));
        }
        return running().calls().call(RaftClientRequest.writeRequestType(), entry, extraTime, LogCodec::decodeOutcomes);
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] question) {
        return running().calls().call(RaftClientRequest.readRequestType(), question, Duration.ZERO, answer -> answer);
    }

    @Override
    public Applied applied() {
        return machine.applied();
    }

    @Override
    public Leadership leadership() {
        return events.leadership();
    }

    @Override
    public SortedMap<NodeId, RaftMember> raftMembers() {
        return machine.members();
    }

    @Override
    public CompletableFuture<Void> changeRaftMembers(SortedMap<NodeId, RaftMember> members) {
        return running().changes().changeMembers(members);
    }

    @Override
    public CompletableFuture<Void> transferLeadership(NodeId to) {
        return running().changes().transferTo(to);
    }

    @Override
    public void stepDown() {
        var unused = running().changes().stepDown();
    }

    @Override
    public Duration succeed(Duration turn) {
        RaftTimeouts timeouts = running().timeouts();
        Duration silence = config.timing().electionMin().plus(HEARD_LATER);
        Duration left = silence.plus(turn).minus(timeouts.leaderSilence());
        if (left.isPositive()) {
            return left;
        }
        // Start one election at a time: each needs Ratis' lock, and may block on it while the disk hangs.
        if (startsElection.compareAndSet(false, true)) {
            Threads.task("raft-election").start(() -> startElection(timeouts));
        }
        return silence;
    }

    private void startElection(RaftTimeouts timeouts) {
        NodeId leader = leadership().leader();
        try {
            if (timeouts.startElection()) {
                log.atInfo().addKeyValue("leader", leader).log("the leader is silent: asking the others for votes");
            }
        } finally {
            startsElection.set(false);
        }
    }

    @Override
    public Duration paceHeartbeats() {
        return running().peer().rpc().pace().look();
    }

    @Override
    public Duration slowestSync() {
        return Duration.ofMillis(running().peer().disks().syncMillis());
    }

    @Override
    public void useVoters(SortedMap<NodeId, RaftMember> voters) {
        running().calls().useVoters(voters);
    }

    @Override
    public void heard(NodeId voter, NodeId leader, long appliedIndex) {
        running().watch().appliedElsewhere(appliedIndex);
        RaftTimeouts timeouts = running().timeouts();
        Leadership seen = leadership();
        if (voter.equals(leader)) {
            running().watch().otherLeads();
            if (voter.equals(seen.leader())) {
                timeouts.leaderHeard();
            }
        } else if (seen.leading() && leader.equals(config.self())) {
            RaftMember follower = raftMembers().get(voter);
            if (follower != null) {
                timeouts.followerHeard(RaftPeers.id(voter, follower.incarnation()));
            }
        }
    }

    @Override
    public boolean hasLeftGroup() {
        LocalPeer peer = running().peer();
        // Only the old half of a joint configuration tells a removed peer from one that is being added.
        return peer.wasRemoved() && peer.isInGroup();
    }

    @Override
    public void reachableAgain(NodeId member) {
        Running now = running();
        now.peer()
                .peerOf(member)
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(now.peer().id()))
                .ifPresent(now.peer().rpc()::reconnect);
    }

    /** For tests that use the peer directly. */
    LocalPeer localPeer() {
        return running().peer();
    }

    private Running running() {
        Running now = running;
        if (now == null) {
            throw new IllegalStateException("not started");
        }
        return now;
    }

    /**
     * Waits until the leader has answered this peer's proposals and queries, or until the timeout. Closing fails any that remain.
     */
    public void awaitAnswers(Duration limit) {
        try {
            running().calls().awaitAnswers(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        Thread closing = beginClosing();
        try {
            if (closing != null && !closing.join(CLOSING)) {
                log.atWarn().addKeyValue("duration_ms", CLOSING.toMillis()).log("the Raft peer is still closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes without waiting, because Ratis takes up to a second to close its log. Everything that this peer has acknowledged is
     * already on disk.
     */
    @Override
    public void closeForExit() {
        beginClosing();
    }

    /** Returns the thread that closes Ratis, or null if Ratis was never started. */
    private @Nullable Thread beginClosing() {
        events.mute();
        writes.close();
        Running now = running;
        if (now == null) {
            return null;
        }
        now.watch().close();
        now.changes().close();
        now.calls().close();
        now.peer().rpc().service().finishInstallation();
        return Threads.worker("raft-close").start(() -> {
            try {
                now.peer().close();
            } catch (IOException | RuntimeException e) {
                log.atWarn().setCause(e).log("the Raft peer did not close cleanly");
            }
        });
    }
}
