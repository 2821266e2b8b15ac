package dev.quorumvip.agent.serving.address;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Where the kernel sends a packet.
 *
 * @param interfaceIndex the kernel's number of the interface; 0 if it spreads them over several
 * @param gateway the router; empty if the packet goes to its destination without one
 * @param ours whether it is a {@link VipRoute} that says so
 */
public record NextHop(int interfaceIndex, Optional<InetAddress> gateway, boolean ours) {}
