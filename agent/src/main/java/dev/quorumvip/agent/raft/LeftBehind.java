package dev.quorumvip.agent.raft;

import java.time.Duration;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Notices that this peer was removed from the Raft group, or never became part of it, when no other peer says so.
 *
 * <p>Ratis closes a peer that was removed, some seconds after it has read so in its log. A peer that restarts in these
 * seconds waits to be added again, with a log that nobody continues. So does one that was being added when the leader ended.
 */
final class LeftBehind {
    /** How long a leader may send no entry to a peer that it is adding. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final LocalPeer local;
    private volatile boolean othersHaveLeader;
    private long entries = -1;
    private long sinceNanos;

    LeftBehind(LocalPeer local) {
        this.local = local;
    }

    /** Another node has said that it leads. If this peer were in its group, it would get entries. May be called by any thread. */
    void otherLeads() {
        othersHaveLeader = true;
    }

    /** Whether this peer has to start anew, with an empty log. */
    boolean look(long now) {
        RaftLog log = local.division().getRaftLog();
        long next = log.getNextIndex();
        // The leader sends nothing while this peer still writes.
        if (next != entries || log.getFlushIndex() < next - 1 || !local.wasRemoved()) {
            entries = next;
            sinceNanos = now;
            othersHaveLeader = false;
        }
        return othersHaveLeader
                && now - sinceNanos
                        > local.disks()
                                .extend(PATIENCE, SlowestDisk.REQUEST_SYNCS)
                                .toNanos();
    }
}
