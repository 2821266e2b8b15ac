package dev.quorumvip.agent.serving.address;

import java.net.Inet4Address;
import java.net.InetAddress;

/** The version of IP. A machine may be able to serve one and not the other. */
public enum AddressFamily {
    /** RFC 1122 §3.2.1.3: 0.0.0.0/8 is never a destination. */
    IPV4("IPv4", "0.0.0.1"),

    /** RFC 6666: the discard prefix. */
    IPV6("IPv6", "100::");

    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // InetAddress is immutable
    private final InetAddress unused;

    AddressFamily(String text, String unused) {
        this.text = text;
        this.unused = InetAddress.ofLiteral(unused);
    }

    public static AddressFamily of(InetAddress ip) {
        return ip instanceof Inet4Address ? IPV4 : IPV6;
    }

    public boolean has(InetAddress ip) {
        return of(ip) == this;
    }

    /** An address that no machine has, for rehearsals. */
    public InetAddress unused() {
        return unused;
    }

    @Override
    public String toString() {
        return text;
    }
}
