package dev.quorumvip.agent.runtime.log;

/** No leader with a majority answered in time. The proposal may still commit, unless it was never sent. */
public final class NoQuorumException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean sent;

    public NoQuorumException(String message, Throwable cause) {
        super(message, cause);
        this.sent = true;
    }

    public NoQuorumException(String message) {
        this(message, true);
    }

    private NoQuorumException(String message, boolean sent) {
        super(message);
        this.sent = sent;
    }

    /** Creates an exception for a request that was not sent. */
    public static NoQuorumException notSent(String message) {
        return new NoQuorumException(message, false);
    }

    /** Whether the request was sent, so that the proposal may still commit. */
    public boolean sent() {
        return sent;
    }
}
