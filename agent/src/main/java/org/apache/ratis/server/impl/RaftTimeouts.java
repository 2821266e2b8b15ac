package org.apache.ratis.server.impl;

import java.time.Duration;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Lets lease renewals reset Raft's timeouts. Ratis has no interface for this, so the class is in Ratis' package.
 *
 * <p>Renewals count as heartbeats. They prove as often that leader and followers reach each other, and cost a tenth.
 *
 * <p>Raft still sends a heartbeat every two seconds. Without an answer to it, renewals count for nothing: the leader sends
 * heartbeats as usual, and the followers' time-outs run. So a peer that renews, but whose Raft is stuck, is found out.
 *
 * <p>And a follower can start an election as soon as the leader has been silent for Raft's shortest time-out, when a new
 * leader is wanted before the old one's leases end.
 */
public final class RaftTimeouts {
    private static final long HEARTBEAT_EACH_MILLIS = 2_000;

    /** The leader's heartbeat may be a second late. */
    private static final long HEARTBEATS_MISSING_MILLIS = HEARTBEAT_EACH_MILLIS + 1_000;

    /** The leader's sender for one follower. */
    public interface Sender {
        /** Whether entries are unanswered. No heartbeat is sent meanwhile, however slowly the follower writes them. */
        boolean awaitsWrite();
    }

    private final RaftServerImpl peer;
    private Timestamp heartbeat = Timestamp.currentTime();
    private @Nullable Timestamp renewal;

    /** @param peer a division of Ratis' own server */
    public RaftTimeouts(RaftServer.Division peer) {
        this.peer = (RaftServerImpl) peer;
    }

    /** On a follower: the leader has just said that it leads. Call it on one thread only. */
    public void leaderHeard() {
        peer.getRole().getFollowerState().ifPresent(follower -> {
            Timestamp last = follower.getLastRpcTime();
            if (!last.equals(renewal)) {
                heartbeat = last;
            }
            if (heartbeat.elapsedTimeMs() < HEARTBEATS_MISSING_MILLIS) {
                follower.updateLastRpcTime(FollowerState.UpdateType.REQUEST_VOTE);
                renewal = follower.getLastRpcTime();
            }
        });
    }

    /**
     * On the leader: a follower has just said that it follows. If it does not know yet up to where the log is committed, it
     * gets a heartbeat at once, because only a heartbeat or the next entry tells it.
     */
    public void followerHeard(RaftPeerId from) {
        peer.getRole()
                .getLeaderState()
                .flatMap(leader -> leader.getLogAppender(from))
                .ifPresent(this::heard);
    }

    private void heard(LogAppender appender) {
        FollowerInfo follower = appender.getFollower();
        if (follower.getCommitIndex() < peer.getRaftLog().getLastCommittedIndex()) {
            appender.triggerHeartbeat();
        } else if (follower.getLastRespondedAppendEntriesSendTime().elapsedTimeMs() < HEARTBEAT_EACH_MILLIS
                || (appender instanceof Sender sender && sender.awaitsWrite())) {
            follower.updateLastRpcResponseTime();
        }
    }

    /** How long this follower has not heard its leader; nothing on any other peer. */
    public Duration leaderSilence() {
        return peer.getRole()
                .getFollowerState()
                .map(follower -> Duration.ofMillis(follower.getLastRpcTime().elapsedTimeMs()))
                .orElse(Duration.ZERO);
    }

    /**
     * Starts an election, as when this follower's time-out has ended. First the others are asked whether they would vote for
     * it, and they refuse while they hear the leader.
     *
     * @return false if this peer is no follower, has heard the leader meanwhile, or is still writing its entries
     */
    public boolean startElection() {
        synchronized (peer) {
            boolean silent = peer.getRole()
                    .getFollowerState()
                    .filter(follower -> follower.getOutstandingOp() == 0 && !follower.isCurrentLeaderValid())
                    .isPresent();
            boolean starts =
                    silent && peer.getInfo().isFollower() && peer.getInfo().isAlive();
            if (starts) {
                peer.changeToCandidate(false);
            }
            return starts;
        }
    }

    /** Starts an election at once if this peer is alone in its group: there is no leader that it could hear. */
    public void startElectionIfAlone() {
        synchronized (peer) {
            if (peer.getInfo().isFollower()
                    && peer.getInfo().isAlive()
                    && peer.getRaftConf().getAllPeers().size() == 1
                    && peer.getRaftConf().containsInConf(peer.getId())) {
                peer.changeToCandidate(false);
            }
        }
    }
}
