package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;

/** The agent rejects a request. The message is for the client. */
public abstract sealed class ControlPlaneException extends Exception
        permits ClusterUnavailableException, UnknownNameException, InvalidRequestException, ConflictException {
    private final ProblemReason reason;

    ControlPlaneException(ProblemReason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public ProblemReason reason() {
        return reason;
    }
}
