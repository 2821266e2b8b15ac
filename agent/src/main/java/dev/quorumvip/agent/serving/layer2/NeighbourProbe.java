package dev.quorumvip.agent.serving.layer2;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;

/**
 * Another machine asks who has {@code address}, and gives no address of its own. It wants to know whether the address is
 * free, usually in order to take it (RFC 5227 §1.1, RFC 4862 §5.4.3).
 *
 * @param mac the hardware address of the machine that asks
 */
public record NeighbourProbe(InetAddress address, MacAddress mac) implements NeighbourMessage {}
