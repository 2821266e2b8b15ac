package dev.quorumvip.agent.simulation;

/** A change that the cluster had acknowledged was undone by one whose author had not seen it. */
final class LostChangeError extends AssertionError {
    private static final long serialVersionUID = 1L;

    LostChangeError(String message) {
        super(message);
    }
}
