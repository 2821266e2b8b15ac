package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;

/** Thrown when no majority of the voters answers. The response is 503, and the client may retry. */
public final class ClusterUnavailableException extends ControlPlaneException {
    /** @param message one sentence, such as {@code "1 of 3 voters answers; a majority is 2"} */
    public ClusterUnavailableException(String message) {
        super(ProblemReason.NO_QUORUM, message);
    }

    /** Replaces {@link UnknownNameException} on a node whose state is not confirmed. */
    public static ClusterUnavailableException cannotDeny(String kind, String name) {
        return new ClusterUnavailableException("this node cannot tell whether a " + kind + " named '" + name
                + "' exists, because it has no quorum or its log is behind. Try again, or use another member");
    }
}
