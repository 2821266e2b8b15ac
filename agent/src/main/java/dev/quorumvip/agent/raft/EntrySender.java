package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.RaftTimeouts;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's log to a follower: one request after the other, each with all waiting entries of one term. A follower that is
 * too far behind gets a snapshot first. What was not answered is sent again.
 */
final class EntrySender extends LogAppenderBase implements RaftTimeouts.Sender {
    private static final Logger log = LoggerFactory.getLogger(EntrySender.class);

    private static final Duration WARN_EACH = Duration.ofMinutes(1);

    /** When there are entries that cannot be sent yet, because a snapshot, a heartbeat or a write comes first. */
    private static final long SOON_MILLIS = 1;

    /** An agent that restarts is back within a second or so, and waits for the log. */
    private static final Duration RESTART = Duration.ofSeconds(5);

    private static final Duration PAUSE_DURING_RESTART = Duration.ofMillis(25);
    private static final Duration PAUSE = Duration.ofMillis(250);

    /**
     * A follower that has returned is not ready until it has applied the log, so it is told of this many commits at once.
     * Otherwise it learns of one with the next entry, or after the leader's next renewal.
     */
    private static final int COMMITS_AFTER_RETURN = 5;

    /** After this time without entries, the agent's loop says when a heartbeat is due ({@link HeartbeatPace}). */
    static final Duration IDLE_AFTER = Duration.ofSeconds(10);

    private final RaftRpc rpc;

    /** Whether there is something new to send. */
    private final Semaphore news = new Semaphore(0);

    private volatile long busyAt = System.nanoTime();

    /** Whether the agent's loop wakes this sender for its next heartbeat. */
    private volatile boolean rests;

    /** When it was last logged that the follower takes no entries; null while it does. */
    private @Nullable Timestamp warned;

    private volatile boolean awaitsWrite;
    private int commitsToTell;
    private long commitSent = RaftLog.INVALID_LOG_INDEX;

    EntrySender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
        this.rpc = (RaftRpc) getServerRpc();
    }

    @Override
    public long getCallId() {
        return CallId.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return CallId.getComparator();
    }

    @Override
    public boolean awaitsWrite() {
        return awaitsWrite;
    }

    /** Not by Ratis' own signal, which is lost on a thread that is just about to wait for it. */
    @Override
    public void notifyLogAppender() {
        news.release();
    }

    /**
     * Has this sender rest if it is idle, or wakes it if its heartbeat is due.
     *
     * @return in how many milliseconds the heartbeat is due; {@link Long#MAX_VALUE} if the sender wakes up by itself
     */
    long restUntilDue(long now) {
        long wait = now - busyAt >= IDLE_AFTER.toNanos() ? getHeartbeatWaitTimeMs() : 0;
        boolean rested = rests;
        rests = wait > 0;
        if (rested && !rests) {
            notifyLogAppender();
        }
        return rests ? wait : Long.MAX_VALUE;
    }

    @Override
    public void run() throws InterruptedException, IOException {
        rpc.pace().add(this);
        try {
            sendWhileRunning();
        } finally {
            rpc.pace().remove(this);
        }
    }

    private void sendWhileRunning() throws InterruptedException, IOException {
        while (isRunning()) {
            news.drainPermits();
            try {
                long wait = rpc.pace().loopHangs() ? PAUSE.toMillis() : sendWhatIsDue();
                if (wait > 0) {
                    var unused = news.tryAcquire(wait, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedIOException | RaftLogIOException e) {
                throw e;
            } catch (IOException e) {
                // The follower could not be reached, or has refused.
                commitsToTell = COMMITS_AFTER_RETURN;
                boolean mayRestart = getFollower().getLastRpcResponseTime().elapsedTimeMs() < RESTART.toMillis();
                if (!mayRestart && isRunning()) {
                    warn(e);
                }
                rpc.awaitReturn(getFollowerId(), mayRestart ? PAUSE_DURING_RESTART : PAUSE);
            }
            getLeaderState().checkHealth(getFollower());
        }
    }

    private void warn(IOException failure) {
        if (warned == null || warned.elapsedTimeMs() >= WARN_EACH.toMillis()) {
            warned = Timestamp.currentTime();
            log.atWarn()
                    .addKeyValue("address", getFollower().getPeer().getAddress())
                    .addKeyValue("reason", failure.getMessage())
                    .log("cannot replicate the Raft log to a follower");
        }
    }

    /** @return how long to wait for news */
    private long sendWhatIsDue() throws IOException, InterruptedException {
        boolean busy = hasAppendEntries();
        if (busy) {
            busyAt = System.nanoTime();
        }
        tellOfCommit();
        long wait = shouldSendAppendEntries() ? send() : getHeartbeatWaitTimeMs();
        return wait > 0 && rests && !busy ? IDLE_AFTER.toMillis() : wait;
    }

    private void tellOfCommit() {
        // Entries tell of it too, and a heartbeat would hold them up.
        if (commitsToTell > 0
                && !hasAppendEntries()
                && commitSent < getRaftLog().getLastCommittedIndex()) {
            commitsToTell--;
            triggerHeartbeat();
        }
    }

    /** @return how long there is nothing more to send, unless there are new entries */
    private long send() throws IOException, InterruptedException {
        SnapshotInfo snapshot = shouldInstallSnapshot();
        if (snapshot != null) {
            send(snapshot);
            return 0;
        }
        long committed = getRaftLog().getLastCommittedIndex();
        AppendEntriesRequestProto all = newAppendEntriesRequest(CallId.getAndIncrement(), false);
        if (all == null || mustBeWrittenFirst(all)) {
            return SOON_MILLIS;
        }
        AppendEntriesRequestProto request = ofOneTerm(all);
        resetHeartbeatTrigger();
        Timestamp sent = Timestamp.currentTime();
        FollowerInfo follower = getFollower();
        follower.updateLastRpcSendTime(request.getEntriesCount() == 0);
        AppendEntriesReplyProto reply;
        awaitsWrite = request.getEntriesCount() > 0;
        try {
            reply = rpc.appendEntries(request);
        } finally {
            awaitsWrite = false;
        }
        if (warned != null) {
            warned = null;
            log.atInfo().addKeyValue("address", follower.getPeer().getAddress()).log("the follower answers again");
        }
        commitSent = committed;
        follower.updateLastRpcResponseTime();
        follower.updateLastRespondedAppendEntriesSendTime(sent);
        take(request, reply);
        return hasAppendEntries() ? 0 : getHeartbeatWaitTimeMs();
    }

    /**
     * A follower that is leaving a group of two must never have a longer log than the leader's disk. After a crash it would
     * refuse its vote, and Ratis would not let it lead either.
     */
    private boolean mustBeWrittenFirst(AppendEntriesRequestProto request) {
        if (request.getInitializing()) {
            // This follower is being added.
            return false;
        }
        long written = getRaftLog().getFlushIndex();
        if (request.getEntriesCount() == 0 || request.getEntriesList().getLast().getIndex() <= written) {
            return false;
        }
        boolean onlyVoter = getServer().getRaftConf().getCurrentPeers().size() == 1;
        // Ratis appends a configuration before it adopts it, so the entries must be checked too.
        return request.getEntriesList().stream()
                .filter(entry -> entry.getIndex() > written)
                .anyMatch(entry -> onlyVoter || entry.getConfigurationEntry().getPeersCount() == 1);
    }

    /** The follower begins a log segment for each term, with two syncs. No timeout would cover any number of them. */
    private static AppendEntriesRequestProto ofOneTerm(AppendEntriesRequestProto request) {
        List<LogEntryProto> entries = request.getEntriesList();
        if (entries.isEmpty()
                || entries.getFirst().getTerm() == entries.getLast().getTerm()) {
            return request;
        }
        long term = entries.getFirst().getTerm();
        return request.toBuilder()
                .clearEntries()
                .addAllEntries(entries.stream()
                        .takeWhile(entry -> entry.getTerm() == term)
                        .toList())
                .build();
    }

    private void take(AppendEntriesRequestProto request, AppendEntriesReplyProto reply) throws InterruptedException {
        if (reply.getResult() == AppendResult.NOT_LEADER) {
            // It follows a newer leader, so what it has committed may be other entries than those in this log.
            reportTerm(reply.getTerm());
            return;
        }
        FollowerInfo follower = getFollower();
        getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
        switch (reply.getResult()) {
            case SUCCESS -> {
                if (request.getEntriesCount() > 0) {
                    follower.updateNextIndex(reply.getNextIndex());
                    hasAll(reply.getNextIndex() - 1);
                }
            }
            case INCONSISTENCY -> {
                long first =
                        request.getEntriesCount() > 0 ? request.getEntries(0).getIndex() : RaftLog.INVALID_LOG_INDEX;
                follower.setNextIndex(getNextIndexForInconsistency(first, reply.getNextIndex()));
            }
            default -> {
                // Of a newer release: it says nothing about the log.
            }
        }
        // A follower may have entries although its answer was lost. Those that it knows to be committed count.
        hasAll(reply.getFollowerCommit());
        getLeaderState().onAppendEntriesReply(this, reply);
    }

    private void hasAll(long index) {
        if (getFollower().updateMatchIndex(index)) {
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    private void send(SnapshotInfo snapshot) throws IOException, InterruptedException {
        FollowerInfo follower = getFollower();
        Iterator<InstallSnapshotRequestProto> pieces = newInstallSnapshotRequests(
                        UUID.randomUUID().toString(), snapshot)
                .iterator();
        while (pieces.hasNext()) {
            InstallSnapshotRequestProto piece = interruptibly(pieces::next);
            follower.updateLastRpcSendTime(false);
            InstallSnapshotReplyProto reply = rpc.installSnapshot(piece);
            follower.updateLastRpcResponseTime();
            if (reply.getResult() == InstallSnapshotResult.NOT_LEADER) {
                reportTerm(reply.getTerm());
                return;
            }
            if (!reply.getServerReply().getSuccess()) {
                throw new IOException("the snapshot was refused: " + reply.getResult());
            }
        }
        follower.setSnapshotIndex(snapshot.getTermIndex().getIndex());
        follower.setAttemptedToInstallSnapshot();
        // If no entry follows, a new peer would otherwise wait for an election time-out before it is added.
        getLeaderState().onFollowerSuccessAppendEntries(follower);
    }

    private void reportTerm(long term) throws InterruptedException {
        interruptibly(() -> onFollowerTerm(term));
    }

    /**
     * Makes a call that takes the server's lock on another thread. A leader that steps down holds that lock, interrupts
     * its senders, and waits up to five seconds for their end. For that long it neither votes nor takes entries.
     */
    private static <T> T interruptibly(Supplier<T> call) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(call::get);
        Threads.task("raft-sender-call").start(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
