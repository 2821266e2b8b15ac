package dev.quorumvip.agent.serving.address;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The routes of VIPs. Those that the agent adds are marked, so that it recognises them after a restart.
 * Other routes are never changed. Safe for use by several threads.
 */
public interface RouteTable {
    /**
     * Puts them there, each for itself. One that is there already is no error.
     *
     * @return those that were refused, with the reason
     */
    Map<VipRoute, IOException> addAll(Collection<VipRoute> routes);

    /**
     * Takes them away, each for itself. One that is gone already is no error.
     *
     * @return those that may still be there, with the reason
     */
    Map<VipRoute, IOException> removeAll(Collection<VipRoute> routes);

    /** Removes all routes that an agent has added, except those of VIPs that an agent still has bound. */
    void removeOurs() throws IOException;

    /**
     * Finds the way of a reply. Nothing is sent.
     *
     * @param vip an address that is on this machine
     * @return empty if there is no way
     */
    Optional<NextHop> nextHop(InetAddress vip, InetAddress client) throws IOException;

    /** The way of a reply to a client that is far away. Empty if there is none, or if the kernel cannot be asked. */
    default Optional<NextHop> defaultRoute(InetAddress vip) {
        try {
            return nextHop(vip, farAway(vip));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * An address of that family to which there is no route but the default one: of the block for future use (RFC 1112 §4),
     * or of that for documentation (RFC 9637).
     */
    static InetAddress farAway(InetAddress family) {
        return InetAddress.ofLiteral(family instanceof Inet4Address ? "240.0.0.1" : "3fff::1");
    }
}
