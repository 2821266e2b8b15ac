package dev.quorumvip.api;

/** Labels of members that agents act on. */
public final class MemberLabels {
    /** The member was drained because its Kubernetes node is leaving, and not by a person. */
    public static final String DRAINED_WITH_NODE = "quorumvip.io/drained-with-node";

    /** The value of {@link #DRAINED_WITH_NODE} if the machine only shuts down. Such a drain never makes the voter set smaller. */
    public static final String SHUTDOWN = "shutdown";

    /**
     * The member runs on a machine of a Kubernetes control plane, and starts without any virtual IP. If a member has this label,
     * only such members vote, and no drain makes the voter set smaller.
     */
    public static final String CONTROL_PLANE = "quorumvip.io/control-plane";

    private MemberLabels() {}
}
