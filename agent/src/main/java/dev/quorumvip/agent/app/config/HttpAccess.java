package dev.quorumvip.agent.app.config;

/** Who may make changes through the REST API when it has no TLS. With TLS, certificates decide. */
public enum HttpAccess {
    /** Every client that reaches the port. */
    ANYONE,
    /** Root, the user who started the agent and the members of {@link #GROUP}, on this machine. Others may read. */
    ADMINS;

    public static final String GROUP = "quorumvip";
}
