package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * A datagram's header. It is authenticated together with the message, but not encrypted:
 *
 * <pre>
 *  0  magic "QVIP"
 *  4  format version, 1
 *  5  sender's node id
 * 13  boot: a number that increases with each start of the sender's agent
 * 21  counter: increases by one with each datagram of that start
 * 29  the message, encrypted with AES-GCM, then the tag of 16 bytes
 * </pre>
 */
record DatagramHeader(NodeId sender, long boot, long counter) {
    static final int MAGIC = 0x5156_4950; // "QVIP"
    static final int FORMAT_VERSION = 1;
    static final int BYTES = 4 + 1 + 3 * Long.BYTES;
    static final int TAG_BYTES = 16;
    static final int MIN_DATAGRAM_BYTES = BYTES + TAG_BYTES;
    static final int MAX_DATAGRAM_BYTES = BYTES + MessageCodec.MAX_BYTES + TAG_BYTES;

    private static final int NONCE_BYTES = 12; // NIST SP 800-38D §8.2: 96 bits

    byte[] toBytes() {
        return ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .put((byte) FORMAT_VERSION)
                .putLong(sender.value())
                .putLong(boot)
                .putLong(counter)
                .array();
    }

    /**
     * NIST SP 800-38D §8.2.1: four fixed bytes, then a counter of eight. Each sender and boot has its own key, so the
     * nonce need not contain them.
     */
    GCMParameterSpec nonce() {
        byte[] nonce =
                ByteBuffer.allocate(NONCE_BYTES).putInt(0).putLong(counter).array();
        return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
    }

    static Cipher newCipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no AES-GCM", e);
        }
    }
}
