package dev.quorumvip.agent.raft;

import java.time.Duration;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Detects that this peer was removed from the Raft group, or that the leader has stopped adding it.
 *
 * <p>The peer's own log cannot show that. A removed peer receives only the joint configuration, and never learns whether it was
 * committed. Until then, the group may need its vote. So the peer keeps its log until a leader has shown that it manages without.
 */
final class LeftBehind {
    /** How long a leader may send no entry to a peer that it is adding or removing. */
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
        }
        Duration patience = local.disks().extend(PATIENCE, SlowestDisk.REQUEST_SYNCS);
        if (now - sinceNanos <= patience.toNanos()) {
            // A leader that was heard only this early may have failed during the change.
            othersHaveLeader = false;
        }
        return othersHaveLeader;
    }
}
