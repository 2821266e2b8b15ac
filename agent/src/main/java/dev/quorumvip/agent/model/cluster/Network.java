package dev.quorumvip.agent.model.cluster;

import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A network, written as in {@code 10.244.0.0/16}, or a single address, as in {@code 10.244.1.7}.
 *
 * @param ip its first address
 */
public record Network(InetAddress ip, int prefixLength) implements Comparable<Network> {
    private static final Pattern FORM = Pattern.compile("([0-9a-fA-F:.]{2,45})(?:/(0|[1-9][0-9]{0,2}))?");

    /** One that contains another comes before it. */
    private static final Comparator<Network> ORDER = Comparator.comparingInt(Network::bits)
            .thenComparing(network -> network.ip.getAddress(), Arrays::compareUnsigned)
            .thenComparingInt(Network::prefixLength);

    public Network {
        VipAddress first = new VipAddress(ip, prefixLength);
        if (!first.subnet().equals(ip)) {
            throw new IllegalArgumentException(
                    "'" + first + "' has host bits set. Write " + new VipAddress(first.subnet(), prefixLength)
                            + " for the network, or omit the prefix for a single address");
        }
    }

    /**
     * Reads a network or an address.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static Network parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw neither(text);
        }
        InetAddress ip;
        try {
            ip = IpText.parse(parts.group(1));
        } catch (IllegalArgumentException e) {
            throw neither(text);
        }
        int bits = Cidr.bits(ip);
        return new Network(ip, parts.group(2) == null ? bits : Integer.parseInt(parts.group(2)));
    }

    private static IllegalArgumentException neither(String text) {
        return new IllegalArgumentException(
                "'" + text + "' is neither an address nor a network; write for example 10.244.1.7 or 10.244.0.0/16");
    }

    /** Whether all addresses of the other one are its own too. */
    public boolean contains(Network other) {
        return prefixLength <= other.prefixLength && new Cidr(ip, prefixLength).contains(other.ip);
    }

    /** The octets of the first address behind it; empty if it goes on to the last one that there is. */
    public Optional<byte[]> behind() {
        BigInteger next = new Cidr(ip, prefixLength).last().add(BigInteger.ONE);
        return next.testBit(bits()) ? Optional.empty() : Optional.of(Cidr.octets(next, bits()));
    }

    private int bits() {
        return Cidr.bits(ip);
    }

    @Override
    public int compareTo(Network other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return prefixLength == bits() ? IpText.of(ip) : IpText.of(ip) + "/" + prefixLength;
    }
}
