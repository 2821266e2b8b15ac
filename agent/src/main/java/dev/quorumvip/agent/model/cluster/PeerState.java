package dev.quorumvip.agent.model.cluster;

/** The state of a running agent, as seen from a cluster that expects a member at its address. */
public enum PeerState {
    MEMBER,
    STARTING,
    STOPPING,
    AWAITING_FOUNDING,
    /** It is not the member any more, as after its disk was emptied. */
    NEW_NODE,
    OTHER_CLUSTER,
    REMOVED,
    /** No answer says this. Its datagrams cannot be opened. */
    OTHER_SECRET;

    /** Whether the agent cannot return as the member that it was. */
    public boolean isLost() {
        return this == AWAITING_FOUNDING || this == NEW_NODE || this == OTHER_CLUSTER || this == REMOVED;
    }
}
