package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.address.BoundAddress;
import java.math.BigInteger;
import java.net.InetAddress;

/**
 * The subnet that an interface belongs to by one of its addresses.
 *
 * @param prefixLength in bits. A single address (/32 or /128) has no subnet
 */
public record Subnet(InetAddress ip, int prefixLength) {
    static Subnet of(BoundAddress address) {
        return new Subnet(address.ip(), address.prefixLength());
    }

    public boolean contains(InetAddress other) {
        int bits = ip.getAddress().length * Byte.SIZE;
        BigInteger differing = new BigInteger(1, ip.getAddress()).xor(new BigInteger(1, other.getAddress()));
        return other.getAddress().length * Byte.SIZE == bits
                && prefixLength < bits
                && differing.bitLength() <= bits - prefixLength;
    }
}
