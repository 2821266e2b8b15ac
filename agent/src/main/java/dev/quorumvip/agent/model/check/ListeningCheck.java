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

    /** Whether this socket counts. */
    public boolean isServedBy(Listener socket) {
        return address.map(socket::accepts).orElse(!socket.bound().isLoopbackAddress());
    }

    /**
     * A socket that listens on the port.
     *
     * @param ipv6Only whether it has the option IPV6_V6ONLY, without which an IPv6 wildcard also accepts IPv4
     */
    public record Listener(InetAddress bound, boolean ipv6Only) {
        boolean accepts(InetAddress wanted) {
            boolean inFamily = wanted instanceof Inet6Address ? bound instanceof Inet6Address : !ipv6Only;
            return bound.equals(wanted) || (bound.isAnyLocalAddress() && inFamily);
        }
    }

    /** The protocols whose sockets can be checked. */
    public enum Protocol {
        TCP,
        UDP
    }
}
