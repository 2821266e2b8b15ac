package dev.quorumvip.agent.linux;

import java.nio.ByteBuffer;

/** The checksum of IPv4 and TCP (RFC 1071). */
public final class InternetChecksum {
    private InternetChecksum() {}

    /**
     * Sums an even number of octets.
     *
     * @param pseudoHeader the sum of the pseudo-header's words
     */
    public static short of(ByteBuffer packet, int from, int to, int pseudoHeader) {
        int sum = pseudoHeader;
        for (int at = from; at < to; at += Short.BYTES) {
            sum += Short.toUnsignedInt(packet.getShort(at));
        }
        while (sum >>> Short.SIZE != 0) {
            sum = (sum & 0xffff) + (sum >>> Short.SIZE);
        }
        return (short) ~sum;
    }
}
