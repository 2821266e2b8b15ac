package dev.quorumvip.agent.model.cluster;

/** How a request for the cluster secret ends. The names are sent between agents, so they must not change. */
public enum SecretAnswer {
    GRANTED,
    /** The member cannot decide now, for example without a quorum. */
    NOT_YET,
    /** The cluster is not being founded, or not with this machine. */
    TOKEN_NEEDED,
    TOKEN_EXPIRED,
    /** The token was not made from the secret that the member has now. */
    TOKEN_INVALID,
    /** The member has no secret either, and will not generate one. */
    HAS_NONE,
    /** The machine is up, but runs no member. */
    NO_MEMBER,
    NO_ANSWER;

    /** Whether asking again is useless until an administrator acts. */
    public boolean isRefusal() {
        return this == TOKEN_NEEDED || this == TOKEN_EXPIRED || this == TOKEN_INVALID;
    }
}
