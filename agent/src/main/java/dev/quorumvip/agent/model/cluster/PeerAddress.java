package dev.quorumvip.agent.model.cluster;

import dev.quorumvip.api.IpText;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.function.Function;

/** Reads the address of one agent that others can reach: one concrete unicast IP address and a port. */
public final class PeerAddress {
    /** The cluster port of an address that names none. */
    public static final int DEFAULT_PORT = 8800;

    private PeerAddress() {}

    /**
     * Reads {@code 192.0.2.1:8800} or {@code [2001:db8::1]:8800}, with or without the port, and refuses host names.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static ClusterAddress parse(String text) {
        return parse(text, DEFAULT_PORT, IpText::parse);
    }

    /**
     * Reads an IP address or a host name, with or without a port.
     *
     * @param resolver the address of a host name; throws as this method does
     * @throws IllegalArgumentException with what is wrong
     */
    public static ClusterAddress parse(String text, int defaultPort, Function<String, InetAddress> resolver) {
        AddressSyntax.Parts parts = AddressSyntax.split(text, "IP:PORT", defaultPort);
        InetAddress ip = !parts.bracketed() && AddressSyntax.isHostName(parts.host())
                ? IpText.parse(IpText.of(resolver.apply(parts.host())))
                : IpText.parse(parts.host());
        if (ip.isAnyLocalAddress()) {
            throw new IllegalArgumentException(parts.host()
                    + " is the wildcard address, which peers cannot connect to: give a specific IP address");
        }
        if (ip.isMulticastAddress()) {
            throw new IllegalArgumentException(
                    parts.host() + " is a multicast address, not the address of one machine");
        }
        if (parts.host().equals("255.255.255.255")) {
            throw new IllegalArgumentException(
                    parts.host() + " is the broadcast address, not the address of one machine");
        }
        if (isIpv6(ip) && ip.isLinkLocalAddress()) {
            throw new IllegalArgumentException(
                    parts.host() + " is a link-local address, which is valid on one link only:"
                            + " give a global or unique local address");
        }
        return new ClusterAddress(ip, parts.port());
    }

    public static boolean isIpv6(InetAddress ip) {
        return !(ip instanceof Inet4Address);
    }
}
