package dev.quorumvip.agent.model.state;

/** How a conflict was found. */
public enum ConflictKind {
    /**
     * Another machine answered, or probed for the address itself, before a node of the cluster had it for the first
     * time.
     */
    BEFORE_CLAIM,
    /** Another machine claims an address that a node holds. */
    WHILE_HELD,
    /** A node that does not hold the VIP got answers from two machines, or from one outside the cluster. */
    SEEN_BY_WITNESS
}
