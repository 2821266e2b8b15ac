package dev.quorumvip.api;

/**
 * Whether the agent's threads are responsive.
 *
 * @param live If false, the process should be restarted. The quorum does not affect this value.
 */
public record Liveness(boolean live) {}
