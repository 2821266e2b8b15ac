package dev.quorumvip.operator.allocation;

import dev.quorumvip.api.IpText;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * An IP address that can be counted on from.
 *
 * @param value its bits, as a number
 */
public record Address(Family family, BigInteger value) implements Comparable<Address> {
    private static final Comparator<Address> ORDER =
            Comparator.comparing(Address::family).thenComparing(Address::value);

    /** The JDK takes shorter forms as well, which nobody means. */
    private static final Pattern DOTTED_QUAD = Pattern.compile("(0|[1-9]\\d{0,2})(\\.(0|[1-9]\\d{0,2})){3}");

    /**
     * The address that a text is.
     *
     * @throws IllegalArgumentException with a sentence that says so, if it is none
     */
    public static Address parse(String text) {
        boolean quad = DOTTED_QUAD.matcher(text).matches();
        if (!quad && (!text.contains(":") || text.contains("%"))) {
            throw none(text);
        }
        InetAddress ip;
        try {
            ip = InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw none(text);
        }
        // The JDK makes an IPv4 address of ::ffff:192.0.2.1 (RFC 4291 section 2.5.5.2).
        if (quad != ip instanceof Inet4Address) {
            throw none(text);
        }
        return new Address(quad ? Family.IPV4 : Family.IPV6, new BigInteger(1, ip.getAddress()));
    }

    /** The address of a text such as {@code 192.0.2.5/24}. */
    public static Address ofCidr(String text) {
        return parse(text.replaceFirst("/.*", ""));
    }

    private static IllegalArgumentException none(String text) {
        return new IllegalArgumentException("'" + text + "' is not an IP address");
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
        // With a one in front of them, or zeros at the beginning would be missing.
        byte[] octets = value.setBit(family.bits()).toByteArray();
        try {
            return IpText.of(InetAddress.getByAddress(Arrays.copyOfRange(octets, 1, octets.length)));
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
