package dev.quorumvip.agent.model.protocol;

/** What a voter answers when it is asked to close a session. */
public enum CloseVerdict {
    /** The session is closed, and that is on disk. For a dry run: it could be closed. */
    CLOSED,
    /** An ack of this voter is still valid. */
    STILL_PROMISED,
    /** This voter has restarted so recently that promises from before may still be valid, which it has forgotten. */
    QUARANTINED
}
