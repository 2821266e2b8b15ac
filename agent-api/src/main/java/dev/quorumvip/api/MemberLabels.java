package dev.quorumvip.api;

import java.util.Map;

/** Labels of members that agents act on. */
public final class MemberLabels {
    /** The member has had a Kubernetes node, and the operator sets its labels. */
    public static final String NODE = "quorumvip.io/node";

    /** The member was drained because its Kubernetes node is leaving, and not by a person. */
    public static final String DRAINED_WITH_NODE = "quorumvip.io/drained-with-node";

    /** The value of {@link #DRAINED_WITH_NODE} if the machine only shuts down. Such a drain never makes the voter set smaller. */
    public static final String SHUTDOWN = "shutdown";

    /** If {@code true}, the member's Kubernetes node is cordoned. Its vote moves to a spare, if there is one. Its VIPs stay. */
    public static final String CORDONED = "quorumvip.io/cordoned";

    /**
     * If {@code true}, the member runs on a machine of a Kubernetes control plane, and starts without any virtual IP. If there is
     * such a member, only such members and {@linkplain #WITNESS witnesses} vote, and no drain makes the voter set smaller.
     */
    public static final String CONTROL_PLANE = "quorumvip.io/control-plane";

    /** If {@code true}, the member may vote beside a control plane. This counts only for a member that is not a {@link #NODE}. */
    public static final String WITNESS = "quorumvip.io/witness";

    private MemberLabels() {}

    /** Whether the label has the value {@code true}. Any other value counts as no label. */
    public static boolean isSet(Map<String, String> labels, String name) {
        return "true".equals(labels.get(name));
    }

    /** Whether these are the labels of a control plane's {@link #WITNESS}. */
    public static boolean isWitness(Map<String, String> labels) {
        return isSet(labels, WITNESS) && !labels.containsKey(NODE);
    }
}
