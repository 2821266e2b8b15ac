package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/**
 * Keeps the vote of a peer that is being added or removed. If the leader fails during that change, the next leader may need it.
 *
 * <ul>
 *   <li>Ratis 3.3.0 lets a new or restarted peer vote only after a leader has confirmed it as a member. Here, every peer that has
 *       a log votes, as in Raft.
 *   <li>Ratis closes a peer whose election timeout ends while it is not in its newest configuration, even if that configuration
 *       is not committed. Here, such a peer starts no election, and remains a candidate until it hears a leader or votes.
 * </ul>
 *
 * <p>The class needs package-private access to Ratis. Calls must not overlap.
 */
public final class ElectionRights {
    private final RaftServerImpl peer;
    private final LifeCycle lifeCycle;
    private boolean paused;

    /** @param lifeCycle the private life cycle of {@code peer} */
    public ElectionRights(RaftServer.Division peer, LifeCycle lifeCycle) {
        this.peer = (RaftServerImpl) peer;
        this.lifeCycle = lifeCycle;
    }

    /** Call this before Ratis gets a request for a vote. */
    public void allowVote() {
        if (lifeCycle.getCurrentState() != LifeCycle.State.STARTING
                || peer.getRaftConf().getCurrentPeers().isEmpty()) {
            return;
        }
        followConfiguration();
        synchronized (peer) {
            if (lifeCycle.compareAndTransition(LifeCycle.State.STARTING, LifeCycle.State.RUNNING)) {
                peer.getRole().startFollowerState(peer, "asked for a vote");
            }
        }
    }

    /** Call this after each request that may have changed the configuration. */
    public void followConfiguration() {
        boolean outside = !peer.getRaftConf().containsInConf(peer.getId());
        if (outside == paused) {
            return;
        }
        paused = outside;
        synchronized (peer) {
            peer.getRole().setLeaderElectionPause(outside);
            if (!outside && peer.getInfo().isCandidate()) {
                // Its timeout ended just before this call, and Ratis does not resume an election by itself.
                peer.getRole().startLeaderElection(peer, false);
            }
        }
    }
}
