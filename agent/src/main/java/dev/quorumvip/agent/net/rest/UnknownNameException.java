package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.ProblemReason;

/** There is nothing with this name. The answer is 404. */
public final class UnknownNameException extends ControlPlaneException {
    /** @param kind what was asked for, such as {@code "virtual IP"} or {@code "member"} */
    public UnknownNameException(String kind, String name) {
        super(ProblemReason.UNKNOWN_NAME, "there is no " + kind + " named '" + name + "'");
    }
}
