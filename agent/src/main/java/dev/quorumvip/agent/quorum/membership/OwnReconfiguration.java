package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import java.util.Optional;

/**
 * The reconfiguration epochs that this node opens while it leads, one for each change.
 *
 * <p>Each change needs a new epoch, even after a successful one: its answer may arrive before it is applied here.
 *
 * <p>Not safe for use by several threads.
 */
public final class OwnReconfiguration {
    private long term;
    private long opened;
    private Optional<ReconfigurationEpoch> own = Optional.empty();

    /** This node leads in that Raft term. */
    public void leadingIn(long now) {
        if (now != term) {
            term = now;
            opened = 0;
            own = Optional.empty();
        }
    }

    /** The epoch in which this node may make one change; empty if it has to open one first. */
    public Optional<ReconfigurationEpoch> own() {
        return own;
    }

    /**
     * The epoch to open next. It is newer than all that this node has tried to open in this term, including those
     * without an answer.
     *
     * @param newest the newest epoch that this node has applied
     */
    public ReconfigurationEpoch next(ReconfigurationEpoch newest) {
        long inLog = newest.term() == term ? newest.count() : 0;
        return new ReconfigurationEpoch(term, Math.max(opened, inLog) + 1);
    }

    /** This node has proposed to open {@code epoch}. */
    public void opening(ReconfigurationEpoch epoch) {
        own = Optional.empty();
        opened = epoch.count();
    }

    /** The log has accepted {@code epoch}. */
    public void opened(ReconfigurationEpoch epoch) {
        if (epoch.term() == term && epoch.count() == opened) {
            own = Optional.of(epoch);
        }
    }

    /** This node has started a change, which uses up the epoch. */
    public void used() {
        own = Optional.empty();
    }
}
