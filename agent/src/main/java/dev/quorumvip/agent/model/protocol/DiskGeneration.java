package dev.quorumvip.agent.model.protocol;

/**
 * Identifies a state of a node's data directory. It is on that disk before another node learns of it.
 *
 * @param run a random number for each start of the agent. A disk that was rolled back repeats numbers, but in another run
 * @param number increases with each generation, across runs
 */
public record DiskGeneration(long run, long number) {}
