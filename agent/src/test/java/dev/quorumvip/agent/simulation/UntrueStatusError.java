package dev.quorumvip.agent.simulation;

/** A status has claimed something that is not so. */
final class UntrueStatusError extends AssertionError {
    private static final long serialVersionUID = 1L;

    UntrueStatusError(String message) {
        super(message);
    }
}
