package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;

/** The cluster's current state does not allow the request. The answer is 409. */
public final class ConflictException extends ControlPlaneException {
    private final String field;

    /**
     * @param field the property of the body, or the parameter of the path, that is in conflict
     * @param message one sentence that also says what to do
     */
    public ConflictException(String field, ProblemReason reason, String message) {
        super(reason, message);
        this.field = field;
    }

    public String field() {
        return field;
    }
}
