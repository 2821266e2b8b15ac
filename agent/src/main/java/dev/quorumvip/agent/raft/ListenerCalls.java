package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.runtime.log.Consensus.Listener;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes events of this node's Raft peer on to the listener, in order. The state machine and the watch report them on
 * Ratis' threads. Exceptions of the listener never reach Ratis.
 */
final class ListenerCalls {
    private static final Logger log = LoggerFactory.getLogger(ListenerCalls.class);
    private static final Leadership NONE = new Leadership(false, null, 0);

    private final Listener listener;

    private volatile @Nullable Supplier<Leadership> source;
    private Leadership told = NONE;
    private volatile @Nullable ConsensusFailure failure;
    private boolean failureTold;
    private volatile boolean removed;
    private volatile boolean muted;

    ListenerCalls(Listener listener) {
        this.listener = listener;
    }

    /** The peer has started. Until then, the caller of the start reports failures. */
    synchronized void started(Supplier<Leadership> leadership) {
        source = leadership;
        leadershipMayHaveChanged();
        tellFailure();
    }

    /** The first failure, or null. */
    @Nullable
    ConsensusFailure failure() {
        return failure;
    }

    /**
     * The leadership that the listener knows or will be told next. A peer that has failed or was removed does not lead.
     * Takes no lock.
     */
    Leadership leadership() {
        Supplier<Leadership> peer = source;
        if (peer == null) {
            return NONE;
        }
        Leadership now = peer.get();
        return failure == null && !removed ? now : new Leadership(false, null, now.term());
    }

    /** Stops passing on events. It takes no lock, because a running notification may hold it. */
    void mute() {
        muted = true;
    }

    synchronized void applied(ClusterState before, Applied now) {
        call(() -> listener.applied(before, now));
    }

    synchronized void restored(Applied now) {
        call(() -> listener.restored(now));
    }

    /** Role, leader or term may have changed. */
    synchronized void leadershipMayHaveChanged() {
        if (source == null) {
            return;
        }
        Leadership now = leadership();
        if (!now.equals(told)) {
            told = now;
            call(() -> listener.leadershipChanged(now));
        }
    }

    /** The peer cannot continue. Only the first call counts. */
    synchronized void failed(ConsensusFailure why) {
        if (failure == null && !removed) {
            failure = why;
            tellFailure();
        }
    }

    private void tellFailure() {
        ConsensusFailure why = failure;
        if (why != null && source != null && !failureTold) {
            failureTold = true;
            call(() -> listener.failed(why));
        }
    }

    synchronized void removedFromGroup() {
        if (!removed && failure == null) {
            removed = true;
            call(listener::removedFromGroup);
        }
    }

    /** Takes no lock, so that new entries do not wait for notifications. */
    Optional<String> objection(ClusterState state, List<Command> proposal) {
        return listener.objection(state, proposal);
    }

    Optional<Instant> entryTime() {
        return listener.entryTime();
    }

    private void call(Runnable notification) {
        if (muted) {
            return;
        }
        try {
            notification.run();
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("the consensus listener failed");
        }
    }
}
