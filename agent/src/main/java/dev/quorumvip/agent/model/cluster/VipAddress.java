package dev.quorumvip.agent.model.cluster;

import dev.quorumvip.api.Cidr;
import java.net.InetAddress;

/**
 * A virtual IP as a user wrote it: an address and the prefix length of the network it lives in.
 *
 * @param ip the address clients use, without a scope
 * @param prefixLength 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record VipAddress(InetAddress ip, int prefixLength) {
    public VipAddress {
        AddressSyntax.refuseScope(ip);
        Cidr unused = new Cidr(ip, prefixLength);
    }

    /**
     * Reads {@code 192.0.2.5/24}.
     *
     * @throws IllegalArgumentException if it is not an address literal, a slash and a prefix length
     */
    public static VipAddress parse(String cidr) {
        Cidr parsed = Cidr.parse(cidr);
        return new VipAddress(parsed.ip(), parsed.prefixLength());
    }

    public Cidr cidr() {
        return new Cidr(ip, prefixLength);
    }

    /** The address of its subnet, with all host bits zero. */
    public InetAddress subnet() {
        return cidr().network().ip();
    }

    /** As in {@code 192.0.2.5/24}; IPv6 in the form of RFC 5952, {@code 2001:db8::5/64}. */
    @Override
    public String toString() {
        return cidr().toString();
    }
}
