package dev.quorumvip.agent.placement.health;

/** The state of one check on one node. */
public enum CheckState {
    /** There were not yet enough successes or failures in a row. */
    UNKNOWN,
    PASSING,
    FAILING
}
