package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.address.BoundAddress;
import java.net.InetAddress;

/**
 * The subnet that an interface belongs to by one of its addresses.
 *
 * @param prefixLength in bits. A single address (/32 or /128) has no subnet
 */
record Subnet(InetAddress ip, int prefixLength) {
    static Subnet of(BoundAddress address) {
        return new Subnet(address.ip(), address.prefixLength());
    }

    boolean contains(InetAddress other) {
        byte[] mine = ip.getAddress();
        byte[] its = other.getAddress();
        if (mine.length != its.length || prefixLength == mine.length * Byte.SIZE) {
            return false;
        }
        for (int bit = 0; bit < prefixLength; bit++) {
            int mask = 0x80 >> bit % Byte.SIZE;
            if ((mine[bit / Byte.SIZE] & mask) != (its[bit / Byte.SIZE] & mask)) {
                return false;
            }
        }
        return true;
    }
}
