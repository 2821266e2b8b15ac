package dev.quorumvip.api;

/**
 * A cluster port that one running member cannot reach on another, most likely because of a firewall.
 *
 * @param from the name of the member that has tried
 * @param to the name of the member that was not reached
 * @param address the {@code host:port} that was not reached
 * @param protocol {@code TCP} or {@code UDP}
 */
public record BlockedPort(String from, String to, String address, String protocol) {}
