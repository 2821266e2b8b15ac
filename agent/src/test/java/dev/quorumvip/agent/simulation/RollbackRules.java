package dev.quorumvip.agent.simulation;

/** How the agents of an {@link AdministeredCluster} notice that a disk was rolled back. */
enum RollbackRules {
    ALL,
    /** As at feature level 5, where agents exchange no generations. */
    WITHOUT_GENERATIONS,
    /** A sabotage: only the number of a new session can reveal a rollback, and an only voter asks nobody. */
    SESSION_NUMBER_ONLY
}
