package dev.quorumvip.agent.simulation;

/** The rules of release 0.3.0, each put back at a seam of {@link SimulatedNode}. */
enum AdministratorSabotage {
    NONE,
    /** The voters shrink for every agent that stops. */
    STOP_COUNTS_AS_DRAIN,
    /** A cluster that was wholly down binds addresses that another machine has. */
    NO_PROBE_AFTER_RESTART,
    /** A cluster counts as working whenever a majority of its voters answers. */
    ANSWERS_COUNT_AS_QUORUM
}
