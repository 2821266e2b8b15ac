package dev.quorumvip.agent.runtime.log;

import org.jspecify.annotations.Nullable;

/** A change of the Raft group's peers or of its leader has failed, as far as this node knows. */
public final class RaftChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    public RaftChangeException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Why the change has failed. */
    public enum Reason {
        /** This node does not lead, or stopped leading. */
        NOT_LEADER,
        /** Another change is under way. */
        IN_PROGRESS,
        /** The peer to be added was silent or did not catch up. */
        NOT_CAUGHT_UP,
        /** It did not complete in time, but still may. */
        TIMED_OUT,
        /** The group does not allow this change. */
        REFUSED
    }

    public Reason reason() {
        return reason;
    }
}
