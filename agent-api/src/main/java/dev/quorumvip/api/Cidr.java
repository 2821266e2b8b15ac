package dev.quorumvip.api;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** An IP address with a prefix length, and the arithmetic of its network. The address may have host bits. */
public record Cidr(InetAddress ip, int prefixLength) {
    public Cidr {
        if (prefixLength < 0 || prefixLength > bits(ip)) {
            throw new IllegalArgumentException("prefix length " + prefixLength + " is not within 0.." + bits(ip));
        }
    }

    /**
     * Reads {@code 192.0.2.5/24} or {@code 2001:db8::5/64}.
     *
     * @throws IllegalArgumentException with the text and the reason
     */
    public static Cidr parse(String text) {
        if (!text.matches("[^/]+/[0-9]{1,3}")) {
            throw new IllegalArgumentException("'" + text + "' is not ADDRESS/PREFIX");
        }
        int slash = text.indexOf('/');
        InetAddress ip = IpText.parse(text.substring(0, slash));
        int prefixLength = Integer.parseInt(text.substring(slash + 1));
        if (prefixLength > bits(ip)) {
            throw new IllegalArgumentException("'" + text + "' has a prefix length greater than " + bits(ip));
        }
        return new Cidr(ip, prefixLength);
    }

    /** 32 or 128. */
    public static int bits(InetAddress ip) {
        return ip.getAddress().length * Byte.SIZE;
    }

    public static BigInteger number(InetAddress ip) {
        return new BigInteger(1, ip.getAddress());
    }

    /** The octets of an address that has so many bits. */
    public static byte[] octets(BigInteger number, int bits) {
        // The leading one keeps zeros at the beginning.
        byte[] octets = number.setBit(bits).toByteArray();
        return Arrays.copyOfRange(octets, 1, octets.length);
    }

    public static InetAddress address(BigInteger number, int bits) {
        try {
            return InetAddress.getByAddress(octets(number, bits));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an address has 32 or 128 bits", e);
        }
    }

    /** The lowest address of the network, as a number. */
    public BigInteger first() {
        return number(ip).andNot(hostMask());
    }

    /** The highest address of the network, as a number. */
    public BigInteger last() {
        return number(ip).or(hostMask());
    }

    /** The same prefix, with all host bits zero. */
    public Cidr network() {
        return new Cidr(address(first(), bits(ip)), prefixLength);
    }

    /** Whether this is a /32 or a /128. */
    public boolean isSingle() {
        return prefixLength == bits(ip);
    }

    public boolean contains(InetAddress other) {
        return bits(other) == bits(ip) && number(other).andNot(hostMask()).equals(first());
    }

    /** Like {@link #contains}, but a single address has no subnet. */
    public boolean hasInSubnet(InetAddress other) {
        return !isSingle() && contains(other);
    }

    private BigInteger hostMask() {
        return BigInteger.ONE.shiftLeft(bits(ip) - prefixLength).subtract(BigInteger.ONE);
    }

    /** IPv6 has the form of RFC 5952. */
    @Override
    public String toString() {
        return IpText.of(ip) + "/" + prefixLength;
    }
}
