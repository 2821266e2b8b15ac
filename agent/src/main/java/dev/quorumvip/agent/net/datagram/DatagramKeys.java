package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The keys with which datagrams are sealed: one AES-256 key for each boot of each sender, derived from the cluster's
 * secret with HKDF-SHA256 (RFC 5869). Each datagram of a boot has its own counter, so no nonce is used twice with
 * one key.
 *
 * <p>Safe for use by several threads.
 */
public final class DatagramKeys {
    /** 128 bits. A shorter secret could be guessed with the help of one recorded datagram. */
    public static final int MIN_SECRET_BYTES = 16;

    private static final int KEY_BYTES = 32;
    private static final byte[] SALT = ascii("quorum-vip datagram 1");
    private static final byte[] INSECURE_SALT = ascii("quorum-vip datagram 1 insecure");

    private final SecretKey pseudoRandomKey;
    private final long id;

    private DatagramKeys(byte[] secret, byte[] salt) {
        this.pseudoRandomKey = derive(
                "Generic",
                HKDFParameterSpec.ofExtract().addIKM(secret).addSalt(salt).extractOnly());
        this.id = ByteBuffer.wrap(
                        derive("Generic", HKDFParameterSpec.expandOnly(pseudoRandomKey, ascii("id"), Long.BYTES))
                                .getEncoded())
                .getLong();
    }

    /**
     * The keys of the cluster that has this secret.
     *
     * @throws IllegalArgumentException if it has fewer than {@link #MIN_SECRET_BYTES} bytes
     */
    public static DatagramKeys of(byte[] secret) {
        if (secret.length < MIN_SECRET_BYTES) {
            throw new IllegalArgumentException("the cluster secret has " + secret.length + " bytes, but needs "
                    + MIN_SECRET_BYTES + " or more because a shorter secret could be guessed");
        }
        return new DatagramKeys(secret, SALT);
    }

    /**
     * Keys for trying the program out without a secret. Anybody can derive them, so datagrams are only protected
     * against accidents. They differ from the keys of every secret: an agent without a secret cannot talk to one that
     * has one.
     */
    public static DatagramKeys insecure() {
        return new DatagramKeys(new byte[0], INSECURE_SALT);
    }

    /** Names the secret to other agents. No key can be computed from it. */
    public long id() {
        return id;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof DatagramKeys keys && pseudoRandomKey.equals(keys.pseudoRandomKey));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }

    /** The key with which {@code sender} seals its datagrams in this boot. */
    SecretKey of(NodeId sender, long boot) {
        byte[] info = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(sender.value())
                .putLong(boot)
                .array();
        return derive("AES", HKDFParameterSpec.expandOnly(pseudoRandomKey, info, KEY_BYTES));
    }

    private static SecretKey derive(String algorithm, HKDFParameterSpec parameters) {
        try {
            return KDF.getInstance("HKDF-SHA256").deriveKey(algorithm, parameters);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HKDF-SHA256 refused its input", e);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
