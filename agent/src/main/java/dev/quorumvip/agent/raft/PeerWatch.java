package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at the local peer several times a second, for what Ratis does not tell.
 *
 * <ul>
 *   <li>A peer that has closed itself while the process goes on.
 *   <li>A peer that was removed ({@link LeftBehind}).
 *   <li>A change of leader or term.
 *   <li>Entries or a vote that wait too long for the disk ({@link StuckLog}).
 *   <li>A leader whose entries are not committed: while there is something to write it never notices that it lost
 *       its majority.
 *   <li>Peers that are silent, to which new connections must be made ({@link SilentPeers}).
 *   <li>A log without new entries: a good moment for a snapshot ({@link QuietSnapshots}).
 * </ul>
 */
final class PeerWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PeerWatch.class);

    private static final Duration PERIOD = Duration.ofMillis(400);
    /**
     * The longest time between two checks that counts. After a longer one the whole process was suspended, which says
     * nothing about the disk or the log.
     */
    private static final Duration LONGEST_GAP = PERIOD.multipliedBy(3);

    /** How long to wait for the reason when a peer was closed. Ratis reports only afterwards that it was removed. */
    private static final Duration CLOSED_GRACE = Duration.ofMillis(500);

    private static final Duration CLOSING_GRACE = Duration.ofSeconds(5);

    private final LocalPeer local;
    private final GroupChanges changes;
    private final RaftWrites writes;
    private final ListenerCalls events;
    private final LeftBehind left;
    private final SilentPeers silent;
    private final QuietSnapshots snapshots;
    private final StuckLog stuck = new StuckLog();
    private final ScheduledExecutorService thread = Threads.scheduler("raft-watch");
    private final Duration stall;

    private long lookedAt = System.nanoTime();
    private long watched;
    private LifeCycle.@Nullable State ended;
    private long endedSinceNanos;
    private long committed = -1;
    private long committedSinceNanos;

    PeerWatch(RatisConfig config, LocalPeer local, GroupChanges changes, RaftWrites writes, ListenerCalls events) {
        this.local = local;
        this.changes = changes;
        this.writes = writes;
        this.events = events;
        this.left = new LeftBehind(local);
        this.silent = new SilentPeers(local);
        this.snapshots = new QuietSnapshots(local);
        // More than twice the time that the others need to elect a leader.
        this.stall = config.timing().electionMax().multipliedBy(2).plusMillis(200);
    }

    void start() {
        var unused =
                thread.scheduleWithFixedDelay(this::look, PERIOD.toMillis(), PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            long now = watchedNanos();
            events.leadershipMayHaveChanged();
            if (!isAlive(now)) {
                return;
            }
            if (left.look(now)) {
                events.removedFromGroup();
                return;
            }
            failIfLogStands(now);
            stepDownIfStalled(now);
            silent.look(now);
            if (local.isInGroup()) {
                local.rpc().keepConnected(local.peers());
            }
            snapshots.look(now);
        } catch (RuntimeException e) {
            // An exception would end the regular checks. The next check finds the same problems.
            log.atWarn().addKeyValue("reason", e).log("checking the Raft peer failed");
        }
    }

    /**
     * The time during which this watch was running. If the process was suspended for ten seconds, the disk has not been
     * stuck for ten seconds.
     */
    private long watchedNanos() {
        long now = System.nanoTime();
        watched += Math.min(now - lookedAt, LONGEST_GAP.toNanos());
        lookedAt = now;
        return watched;
    }

    private boolean isAlive(long now) {
        if (ExitUtils.isTerminated()) {
            // An exception has ended one of Ratis' threads. By default Ratis would have ended this process.
            events.failed(new ConsensusFailure(
                    "a thread of the Raft peer has failed: " + Causes.text(ExitUtils.getFirstExitException())
                            + ". Restart the agent",
                    ExitUtils.getFirstExitException()));
            return false;
        }
        LifeCycle.State state = local.lifeCycle();
        if (!state.isClosingOrClosed() && state != LifeCycle.State.EXCEPTION) {
            return true;
        }
        if (!state.equals(ended)) {
            ended = state;
            endedSinceNanos = now;
        }
        Duration grace = state == LifeCycle.State.CLOSING ? CLOSING_GRACE : CLOSED_GRACE;
        if (now - endedSinceNanos > grace.toNanos()) {
            if (local.wasRemoved()) {
                events.removedFromGroup();
            } else {
                events.failed(new ConsensusFailure("the Raft peer of this node has stopped by itself (Ratis state "
                        + state + "). Restart the agent"));
            }
        }
        return false;
    }

    /**
     * Reports a log that cannot be written while the cluster goes on. After a failed write it accepts no entries,
     * and Ratis reports that only with the next one.
     */
    private void failIfLogStands(long now) {
        RaftLog raftLog = local.division().getRaftLog();
        long flushed = raftLog.getFlushIndex();
        // No entries arrive while a vote waits for the disk.
        boolean waits = raftLog.getNextIndex() - 1 > flushed || writes.isReplacing();
        if (stuck.givesUp(flushed, waits, now)) {
            events.failed(new ConsensusFailure("nothing could be written to the Raft log for "
                    + StuckLog.WRITE_MAX.toSeconds() + " s. " + RaftDirectory.CHECK_DISK));
        }
    }

    private void stepDownIfStalled(long now) {
        RaftLog raftLog = local.division().getRaftLog();
        long index = raftLog.getLastCommittedIndex();
        long stallNanos = local.disks().extend(stall, SlowestDisk.REQUEST_SYNCS).toNanos();
        boolean waiting = local.info().isLeader() && raftLog.getNextIndex() - 1 > index && !local.isAlone();
        if (!waiting || index != committed) {
            committed = index;
            committedSinceNanos = now;
        } else if (now - committedSinceNanos > stallNanos) {
            committedSinceNanos = now;
            log.atWarn()
                    .addKeyValue("term", local.info().getCurrentTerm())
                    .addKeyValue("duration_ms", TimeUnit.NANOSECONDS.toMillis(stallNanos))
                    .log("stepping down as Raft leader: no Raft log entry was committed in time");
            var unused = changes.stepDown();
        }
    }

    /** Another node has said how far it has applied the log. */
    void appliedElsewhere(long index) {
        stuck.appliedElsewhere(index);
    }

    /** Another node has said that it leads. */
    void otherLeads() {
        left.otherLeads();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
