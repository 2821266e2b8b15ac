package dev.quorumvip.api;

/** Labels that the operator gives members, and that agents act on. */
public final class MemberLabels {
    /** The member was drained because its Kubernetes node is leaving, and not by a person. */
    public static final String DRAINED_WITH_NODE = "quorumvip.io/drained-with-node";

    /** The value of {@link #DRAINED_WITH_NODE} if the machine only shuts down. Such a drain never makes the voter set smaller. */
    public static final String SHUTDOWN = "shutdown";

    private MemberLabels() {}
}
