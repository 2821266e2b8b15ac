package dev.quorumvip.allocation;

import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An IP address that can be counted on from.
 *
 * @param value its bits, as a number
 */
public record Address(Family family, BigInteger value) implements Comparable<Address> {
    private static final Comparator<Address> ORDER =
            Comparator.comparing(Address::family).thenComparing(Address::value);

    /**
     * The address that a text is.
     *
     * @throws IllegalArgumentException with a sentence that says so, if it is none
     */
    public static Address parse(String text) {
        return of(IpText.parse(text));
    }

    static Address of(InetAddress ip) {
        return new Address(ip instanceof Inet4Address ? Family.IPV4 : Family.IPV6, Cidr.number(ip));
    }

    /** The address of a text such as {@code 192.0.2.5/24}. */
    public static Address ofCidr(String text) {
        return parse(text.replaceFirst("/.*", ""));
    }

    /** With or without a prefix. Other texts are left out, such as a host name in a Service's status. */
    public static List<Address> allValid(List<String> texts) {
        List<Address> addresses = new ArrayList<>();
        for (String text : texts) {
            try {
                addresses.add(ofCidr(text));
            } catch (IllegalArgumentException e) {
                // No Service can have it.
            }
        }
        return addresses;
    }

    Address plus(BigInteger steps) {
        return new Address(family, value.add(steps));
    }

    Address next() {
        return plus(BigInteger.ONE);
    }

    /** As a network of its own: {@code 192.0.2.5/32}. */
    public String cidr() {
        return this + "/" + family.bits();
    }

    @Override
    public int compareTo(Address other) {
        return ORDER.compare(this, other);
    }

    /** In the form of RFC 5952. */
    @Override
    public String toString() {
        return IpText.of(Cidr.address(value, family.bits()));
    }
}
