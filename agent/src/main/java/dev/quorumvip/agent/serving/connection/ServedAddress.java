package dev.quorumvip.agent.serving.connection;

import java.net.InetAddress;

/**
 * An address that this node holds or has held.
 *
 * @param grant 0 if it was held before this agent started, if at all
 * @param interfaceIndex 0 if it is not known
 * @param advertised whether clients have been directed here
 */
public record ServedAddress(InetAddress ip, long grant, int interfaceIndex, boolean advertised) {}
