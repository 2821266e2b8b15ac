package dev.quorumvip.agent.raft;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.util.TimeDuration;

/**
 * Ratis' election timeouts, extended while they have to cover writes to a {@linkplain SlowestDisk slow disk}.
 *
 * <ul>
 *   <li>After a new term has begun, and until it has a leader: the candidate waits for the votes to be written, and the
 *       voters give it that time.
 *   <li>On the leader: a follower that writes entries answers late, and must not count as lost.
 * </ul>
 *
 * <p>Heartbeats and pre-votes write nothing. So a dead leader is noticed as quickly as with fast disks.
 */
final class ElectionTimeouts implements DivisionProperties {
    /** A vote takes two syncs. The voter may first have to finish another request. */
    private static final int MIN_SYNCS = 4;

    /** Candidates that start within a sync of each other split the vote, so the range grows too. */
    static final int MAX_SYNCS = 8;

    private final DivisionProperties configured;
    private final DivisionInfo peer;
    private final SlowestDisk disks;

    /** Ratis reads the minimum and then the maximum, and fails if the maximum has meanwhile fallen below that minimum. */
    private final ThreadLocal<Long> syncMillisOfMinimum = new ThreadLocal<>();

    /** The last term that had a leader, or in which this peer started; negative until the first call. */
    private volatile long settledTerm = -1;

    ElectionTimeouts(DivisionProperties configured, DivisionInfo peer, SlowestDisk disks) {
        this.configured = configured;
        this.peer = peer;
        this.disks = disks;
    }

    @Override
    public int minRpcTimeoutMs() {
        long syncMillis = isElecting() ? disks.syncMillis() : 0;
        if (syncMillis > 0) {
            syncMillisOfMinimum.set(syncMillis);
        }
        return Math.toIntExact(configured.minRpcTimeoutMs() + MIN_SYNCS * syncMillis);
    }

    @Override
    public int maxRpcTimeoutMs() {
        Long ofMinimum = syncMillisOfMinimum.get();
        syncMillisOfMinimum.remove();
        long extension =
                ofMinimum != null ? MAX_SYNCS * ofMinimum : peer.isLeader() ? MIN_SYNCS * disks.syncMillis() : 0;
        return Math.toIntExact(configured.maxRpcTimeoutMs() + extension);
    }

    private boolean isElecting() {
        long term = peer.getCurrentTerm();
        if (settledTerm < 0 || peer.getLeaderId() != null) {
            settledTerm = term;
        }
        return term > settledTerm;
    }

    /** Ratis uses this only to decide whether a follower still hears its leader. */
    @Override
    public TimeDuration minRpcTimeout() {
        return configured.minRpcTimeout();
    }

    @Override
    public TimeDuration maxRpcTimeout() {
        return TimeDuration.valueOf(maxRpcTimeoutMs(), TimeUnit.MILLISECONDS);
    }

    @Override
    public TimeDuration rpcSleepTime() {
        return configured.rpcSleepTime();
    }

    @Override
    public TimeDuration rpcSlownessTimeout() {
        return configured.rpcSlownessTimeout();
    }
}
