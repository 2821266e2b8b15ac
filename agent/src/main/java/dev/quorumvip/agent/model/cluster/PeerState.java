package dev.quorumvip.agent.model.cluster;

/** The state of a running agent, as seen from a cluster that expects a member at its address. */
public enum PeerState {
    MEMBER,
    STARTING,
    STOPPING,
    AWAITING_FOUNDING,
    /** The agent is no longer that member, for example because its disk was wiped. */
    NEW_NODE,
    OTHER_CLUSTER,
    REMOVED,
    /** The agent's datagrams cannot be decrypted. This state is inferred, and never sent in a reply. */
    OTHER_SECRET;

    /** Whether the agent cannot return as the member that it was. */
    public boolean isLost() {
        return this == AWAITING_FOUNDING || this == NEW_NODE || this == OTHER_CLUSTER || this == REMOVED;
    }
}
