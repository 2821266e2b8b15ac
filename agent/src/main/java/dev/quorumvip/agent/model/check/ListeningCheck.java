package dev.quorumvip.agent.model.check;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;

/**
 * Passes while a socket of this machine listens on a port. It asks the kernel, and makes no connection.
 *
 * @param port 1 to 65535
 * @param address where clients connect to; if empty, any address but a loopback address
 */
public record ListeningCheck(
        String name, int port, Protocol protocol, Optional<InetAddress> address, CheckTiming timing)
        implements HealthCheck {

    /** Whether a socket that is bound to this address counts. An IPv6 wildcard also accepts IPv4 by default. */
    public boolean isServedBy(InetAddress bound) {
        return address.map(wanted -> bound.equals(wanted)
                        || (bound.isAnyLocalAddress()
                                && (bound instanceof Inet6Address || !(wanted instanceof Inet6Address))))
                .orElse(!bound.isLoopbackAddress());
    }

    /** The protocols whose sockets can be checked. */
    public enum Protocol {
        TCP,
        UDP
    }
}
