package dev.quorumvip.agent.serving.layer2.announcement;

import java.nio.ByteBuffer;

/** Corrects the checksum of a frame that a test has changed, so that only the change is wrong with it. */
final class Icmpv6Checksum {
    private static final int PSEUDO_HEADER = 40; // RFC 8200 §8.1
    private static final int ADDRESSES_AT = 22;
    private static final int MESSAGE_AT = 54;

    private Icmpv6Checksum() {}

    /** A copy of the frame with the right checksum. */
    static byte[] corrected(byte[] frame) {
        byte[] corrected = frame.clone();
        int length = frame.length - MESSAGE_AT;
        ByteBuffer summed = ByteBuffer.allocate(PSEUDO_HEADER + length + length % 2);
        ByteBuffer.wrap(corrected).putShort(MESSAGE_AT + 2, (short) 0);
        summed.put(corrected, ADDRESSES_AT, 32).putInt(length).putInt(58).put(corrected, MESSAGE_AT, length);
        summed.rewind();
        long sum = 0;
        while (summed.hasRemaining()) {
            sum += Short.toUnsignedInt(summed.getShort());
        }
        sum = (sum & 0xffff) + (sum >>> 16);
        sum = (sum & 0xffff) + (sum >>> 16);
        ByteBuffer.wrap(corrected).putShort(MESSAGE_AT + 2, (short) ~sum);
        return corrected;
    }
}
