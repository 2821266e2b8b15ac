package dev.quorumvip.agent.app.config;

/** Who may make changes through the REST API when it has no TLS. With TLS, certificates decide. */
public enum HttpAccess {
    /** Every client that reaches the port. */
    ANYONE,
    /** Root, the agent's user and the members of {@link #GROUP}, on this machine. Others may read. */
    ADMINS;

    public static final String GROUP = "quorumvip";

    /** What is open with {@link #ANYONE}. */
    public static final String OPEN =
            "anyone who can reach the REST port, including every local user, can change the cluster";

    public static final String REMEDY = "set 'http-access: admins' (--http-access admins), or use TLS";
}
