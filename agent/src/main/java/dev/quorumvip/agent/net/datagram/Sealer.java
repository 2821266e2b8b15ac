package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.MessageCodec;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;

/** Encrypts and authenticates messages, for {@link Opener} on the other side. Safe for use by several threads. */
public final class Sealer {
    private final NodeId sender;
    private final long boot;
    private final DatagramKeys keys;
    private final Map<DatagramKeys, SecretKey> derived = new WeakHashMap<>();
    private final Cipher cipher;
    private long counter;

    /**
     * @param sender this node
     * @param boot the number of this start, from 1. It must be on disk already, because other agents refuse lower numbers
     * @param random chooses the first counter. So nonces differ even if a rollback of the disk repeats a boot number
     */
    public Sealer(DatagramKeys keys, NodeId sender, long boot, RandomGenerator random) {
        if (boot < 1) {
            throw new IllegalArgumentException("boot " + boot + " is below 1");
        }
        this.sender = sender;
        this.boot = boot;
        this.counter = random.nextLong(Long.MAX_VALUE / 2);
        this.keys = keys;
        this.cipher = DatagramHeader.newCipher();
    }

    /**
     * Creates a datagram with {@code message}. It is different each time.
     *
     * @throws IllegalArgumentException if {@link MessageCodec#encode} cannot encode the message
     */
    public byte[] seal(Message message) {
        return seal(message, keys);
    }

    /**
     * A header without a message and with a tag of zeros. It is the shortest datagram, and reveals nothing about the
     * secret. Its recipient takes it for one of another secret.
     */
    byte[] unsealed() {
        synchronized (cipher) {
            return Arrays.copyOf(
                    new DatagramHeader(sender, boot, ++counter).toBytes(), DatagramHeader.MIN_DATAGRAM_BYTES);
        }
    }

    /** Seals a message for a recipient with another secret. */
    byte[] seal(Message message, DatagramKeys with) {
        byte[] plain = MessageCodec.encode(message);
        synchronized (cipher) {
            SecretKey key = derived.computeIfAbsent(with, secret -> secret.of(sender, boot));
            // Counts before the number is used. If sealing fails, the number is skipped, and so never used twice.
            DatagramHeader header = new DatagramHeader(sender, boot, ++counter);
            byte[] clear = header.toBytes();
            try {
                cipher.init(Cipher.ENCRYPT_MODE, key, header.nonce());
                cipher.updateAAD(clear);
                ByteBuffer datagram = ByteBuffer.allocate(clear.length + plain.length + DatagramHeader.TAG_BYTES);
                datagram.put(clear).put(cipher.doFinal(plain));
                return datagram.array();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("AES-GCM refused to seal", e);
            }
        }
    }
}
