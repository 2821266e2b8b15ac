package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.LogCodec;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.UnknownEntryException;
import dev.quorumvip.agent.raft.workaround.LogGaps;
import dev.quorumvip.agent.raft.workaround.TornTail;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed entries to the {@link ClusterState}.
 *
 * <p>Ratis applies entries, takes snapshots and loads them on one thread. All other threads read the newest state from
 * a volatile field. After an entry that cannot be read, no more entries are applied.
 */
final class LogStateMachine extends BaseStateMachine {
    private static final Applied NOTHING = new Applied(-1, ClusterState.unfounded());

    private final SnapshotFiles snapshots = new SnapshotFiles();
    private final UnaryOperator<byte[]> queries;
    private final ListenerCalls events;

    private final CompletableFuture<Void> firstLeadership = new CompletableFuture<>();

    private volatile Applied applied = NOTHING;
    private volatile long startedAfter = -1;

    /** Whether an entry was applied that is not committed. */
    private volatile boolean wrong;

    private volatile SortedMap<NodeId, RaftMember> members = Collections.emptySortedMap();

    LogStateMachine(UnaryOperator<byte[]> queries, ListenerCalls events) {
        this.queries = queries;
        this.events = events;
    }

    /** Completes when this peer leads for the first time. */
    CompletableFuture<Void> firstLeadership() {
        return firstLeadership;
    }

    Applied applied() {
        return wrong ? NOTHING : applied;
    }

    /** Applies the entries again that were in the snapshot at the start, as far as the disk has them. */
    long applyEarlier(RaftLog log, BiConsumer<ClusterState, Applied> entry) throws IOException {
        return new EarlierEntries(snapshots, log).apply(startedAfter, entry);
    }

    SortedMap<NodeId, RaftMember> members() {
        return members;
    }

    /** Sets the group's peers at the start, if the configuration is on disk and will not be applied again. */
    void startWith(Collection<RaftPeer> peers) {
        if (members.isEmpty()) {
            members = Collections.unmodifiableSortedMap(RaftPeers.members(peers));
        }
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        TornTail.remove(storage);
        snapshots.init(storage);
        getLifeCycle().startAndTransition(this::load, IOException.class);
        startedAfter = applied.index();
        LogGaps.close(storage, startedAfter, snapshots.mayBeInstalled(), RatisSettings.BATCH_MAX);
    }

    /** Ratis calls this when it has all of a leader's snapshot, just before it deletes the older snapshots and the log. */
    @Override
    public void pause() {
        try {
            snapshots.syncReceived();
        } catch (IOException e) {
            throw new UncheckedIOException(cannotWriteSnapshot(e));
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        // Finds a snapshot that Ratis put there.
        snapshots.storage().loadLatestSnapshot();
        getLifeCycle().startAndTransition(this::load, IOException.class);
    }

    private void load() throws IOException {
        SnapshotFiles.Content content = snapshots.read();
        if (content == null) {
            return;
        }
        try {
            setLastAppliedTermIndex(content.at());
            applied = new Applied(content.at().getIndex(), LogCodec.decodeSnapshot(content.bytes()));
        } catch (UnknownEntryException e) {
            throw failed(
                    "cannot read the Raft snapshot at index " + content.at().getIndex() + ": " + e.getMessage(), e);
        }
        events.restored(applied);
    }

    @Override
    public long takeSnapshot() throws IOException {
        Applied newest = applied;
        TermIndex at = getLastAppliedTermIndex();
        if (at.getIndex() < 0) {
            return at.getIndex();
        }
        if (wrong) {
            throw new IOException("this replica has applied an uncommitted entry");
        }
        try {
            return snapshots.write(at, out -> LogCodec.writeSnapshot(newest.state(), out))
                    ? at.getIndex()
                    : RaftLog.INVALID_LOG_INDEX;
        } catch (IOException e) {
            throw cannotWriteSnapshot(e);
        }
    }

    private IOException cannotWriteSnapshot(IOException e) {
        return failed(
                "cannot write a snapshot of the Raft log: " + Causes.text(e) + ". " + RaftDirectory.CHECK_DISK, e);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage();
    }

    /** Called on the leader before a request becomes a log entry. Refuses what some member could not read. */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        try {
            ClusterState state = applied.state();
            List<Command> proposal =
                    LogCodec.decodeEntry(request.getMessage().getContent().toByteArray());
            Optional<String> objection = state.missingLevel(proposal)
                    .map(needed -> "this change needs feature level " + needed + ", but the cluster is at level "
                            + state.level() + ". Upgrade all members, then run 'quorumvip finish-upgrade'")
                    .or(() -> events.objection(state, proposal));
            Optional<Instant> at = LogCodec.mayHaveTime(state, proposal) ? events.entryTime() : Optional.empty();
            if (objection.isPresent()) {
                transaction.setException(new IOException(objection.get()));
            } else if (at.isPresent()) {
                return TransactionContext.newBuilder()
                        .setStateMachine(this)
                        .setClientRequest(request)
                        .setLogData(ByteString.copyFrom(LogCodec.encodeEntry(proposal, at.get())))
                        .build();
            }
        } catch (UnknownEntryException e) {
            transaction.setException(e);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        byte[] stored = entry.getStateMachineLogEntry().getLogData().toByteArray();
        List<Outcome> outcomes = new ArrayList<>();
        if (wrong) {
            throw new IllegalStateException("this replica has applied an uncommitted entry");
        }
        ClusterState before = applied.state();
        ClusterState state = before;
        Optional<Instant> at;
        try {
            LogCodec.Entry decoded = LogCodec.decodeWholeEntry(stored);
            at = decoded.at();
            for (Command command : decoded.commands()) {
                ClusterState.Applied step = state.apply(command);
                state = step.state();
                outcomes.add(step.outcome());
            }
        } catch (UnknownEntryException | RuntimeException e) {
            // The exception makes Ratis stop here and apply no later entries.
            throw new IllegalStateException(
                    failed("cannot apply Raft log entry " + entry.getIndex() + ": " + e.getMessage(), e));
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        applied = new Applied(entry.getIndex(), state, at);
        events.applied(before, applied);
        return CompletableFuture.completedFuture(message(LogCodec.encodeOutcomes(outcomes)));
    }

    /**
     * The log goes on with other entries from this one on. None of those before may have been applied: if one was, this
     * replica knows of assignments that nobody made. Then it says nothing more, and the agent starts again from what is
     * committed.
     */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        if (index <= applied.index()) {
            wrong = true;
            events.failed(new ConsensusFailure("Raft log entry " + index
                    + " was applied on this node but is not committed. "
                    + "Restart the agent to restore the correct state"));
        }
        return CompletableFuture.completedFuture(null);
    }

    private IOException failed(String message, Exception cause) {
        events.failed(new ConsensusFailure(message, cause));
        return new IOException(message, cause);
    }

    @Override
    public CompletableFuture<Message> query(Message question) {
        try {
            return CompletableFuture.completedFuture(
                    message(queries.apply(question.getContent().toByteArray())));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(new StateMachineException("no answer: " + e, e));
        }
    }

    /** Does not copy the bytes, which never change: many spares share one large answer. */
    private static Message message(byte[] bytes) {
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(bytes));
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        applied = new Applied(index, applied.state());
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        // While the configuration also names old peers, the change is not complete.
        if (configuration.getOldPeersCount() == 0) {
            SortedMap<NodeId, RaftMember> next = new TreeMap<>();
            for (RaftPeerProto peer : configuration.getPeersList()) {
                next.putAll(RaftPeers.members(List.of(RaftPeer.newBuilder()
                        .setId(RaftPeerId.valueOf(peer.getId()))
                        .setAddress(peer.getAddress())
                        .build())));
            }
            members = Collections.unmodifiableSortedMap(next);
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        events.leadershipMayHaveChanged();
    }

    @Override
    public void notifyLeaderReady() {
        firstLeadership.complete(null);
        events.leadershipMayHaveChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.leadershipMayHaveChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        events.failed(new ConsensusFailure(
                "cannot write the Raft log: " + Causes.text(cause) + ". " + RaftDirectory.CHECK_DISK, cause));
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean allServers) {
        // If only this group is shut down and not the whole server, the other peers have removed this one.
        if (!allServers) {
            events.removedFromGroup();
        }
    }
}
