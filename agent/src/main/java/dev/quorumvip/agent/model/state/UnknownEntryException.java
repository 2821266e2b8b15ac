package dev.quorumvip.agent.model.state;

/**
 * An entry of the log that this release cannot read. It must not be skipped, because this node would then have another
 * state than the others.
 */
public final class UnknownEntryException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnknownEntryException(String message, Throwable cause) {
        super(message, cause);
    }

    public UnknownEntryException(String message) {
        super(message);
    }
}
