package dev.quorumvip.agent.model.cluster;

import java.math.BigInteger;
import java.net.InetAddress;

/**
 * The subnet of an address. The address may have host bits and a scope.
 *
 * @param prefixLength in bits. A single address (/32 or /128) has no subnet
 */
public record Subnet(InetAddress ip, int prefixLength) {

    public boolean contains(InetAddress other) {
        int bits = ip.getAddress().length * Byte.SIZE;
        BigInteger differing = new BigInteger(1, ip.getAddress()).xor(new BigInteger(1, other.getAddress()));
        return other.getAddress().length * Byte.SIZE == bits
                && prefixLength < bits
                && differing.bitLength() <= bits - prefixLength;
    }
}
