package dev.quorumvip.agent.model.protocol;

import java.nio.ByteBuffer;

/** The checksum of IPv4, TCP and ICMPv6 (RFC 1071). */
public final class InternetChecksum {
    private InternetChecksum() {}

    /**
     * The checksum of these octets. It is zero if they contain their correct checksum.
     *
     * @param pseudoHeader the sum of the pseudo-header's words
     */
    public static short of(ByteBuffer packet, int from, int to, int pseudoHeader) {
        int sum = pseudoHeader;
        for (int at = from; at < to; at += Short.BYTES) {
            sum += at + 1 < to
                    ? Short.toUnsignedInt(packet.getShort(at))
                    : Byte.toUnsignedInt(packet.get(at)) << Byte.SIZE;
        }
        while (sum >>> Short.SIZE != 0) {
            sum = (sum & 0xffff) + (sum >>> Short.SIZE);
        }
        return (short) ~sum;
    }
}
