package dev.quorumvip.operator.quorum;

/** How much the operator knows about the agents' cluster. */
public enum Reach {
    /** No agent has a Pod. */
    NO_AGENTS,
    /** Agents answer, but their cluster has not formed yet. */
    UNFORMED,
    /** No agent of the cluster answers. */
    UNREACHABLE,
    /** Agents answer, but none of them reaches a majority of the voters. */
    NO_QUORUM,
    /**
     * Agents of several clusters answer, and the operator does not know which one is right. Or all agents are in
     * another cluster than the one that the operator remembers.
     */
    SPLIT,
    /** An agent answers that reaches a majority of the voters. */
    CONFIRMED
}
