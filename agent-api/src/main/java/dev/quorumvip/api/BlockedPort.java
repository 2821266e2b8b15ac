package dev.quorumvip.api;

/**
 * A cluster port that one running member cannot reach on another, most likely because of a firewall.
 *
 * @param from The name of the member that tried to connect.
 * @param to The name of the member that was not reached.
 * @param address The host and port that were not reached.
 * @param protocol TCP or UDP.
 */
public record BlockedPort(String from, String to, String address, String protocol) {}
