package dev.quorumvip.crd;

/** The types of conditions in {@link VirtualIPStatus#conditions} and {@link VirtualIPPoolStatus#conditions}. */
public final class ConditionType {
    /** Whether the spec can be carried out as it is. */
    public static final String ACCEPTED = "Accepted";

    /** Whether the agents have this spec. */
    public static final String PROGRAMMED = "Programmed";

    /** Whether a node has the virtual IP and serves it. */
    public static final String READY = "Ready";

    /** Whether a majority of the agents that vote can be reached. */
    public static final String QUORUM_AVAILABLE = "QuorumAvailable";

    /** Whether the health checks pass on the holder. */
    public static final String HOLDER_HEALTHY = "HolderHealthy";

    /** Whether a machine that should not has one of the addresses. */
    public static final String ADDRESS_CONFLICT = "AddressConflict";

    /** Whether the cluster survives the failure of any one node. */
    public static final String FAULT_TOLERANT = "FaultTolerant";

    /** Whether the agents have no warning or critical finding about the virtual IP, the nodes or the cluster. */
    public static final String HEALTHY = "Healthy";

    /** Whether a pool has addresses that another pool has too. */
    public static final String OVERLAPPING = "Overlapping";

    /** Whether a pool has addresses left. */
    public static final String ADDRESSES_AVAILABLE = "AddressesAvailable";

    private ConditionType() {}
}
