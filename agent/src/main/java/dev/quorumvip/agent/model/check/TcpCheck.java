package dev.quorumvip.agent.model.check;

/**
 * Passes if it can open a TCP connection. It sends nothing.
 *
 * @param host an IP address, or a host name whose first address is used
 * @param port 1 to 65535
 */
public record TcpCheck(String name, String host, int port, CheckTiming timing) implements HealthCheck {}
