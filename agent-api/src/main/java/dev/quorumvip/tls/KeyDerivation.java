package dev.quorumvip.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;

/** Derives keys from a secret with HKDF-SHA256 (RFC 5869). No key reveals the secret, or the key for another purpose. */
public final class KeyDerivation {
    private static final int ED25519_KEY_BYTES = 32;

    private final byte[] salt;
    private final byte[] secret;

    public KeyDerivation(String salt, byte[] secret) {
        this.salt = salt.getBytes(StandardCharsets.US_ASCII);
        this.secret = secret.clone();
    }

    public byte[] bytes(String purpose, int length) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(secret)
                            .addSalt(salt)
                            .thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), length));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support HKDF-SHA256", e);
        }
    }

    /**
     * An Ed25519 key pair (RFC 8032), for which any 32 bytes are a private key. The JDK computes a public key only in its
     * generator, so that is given the bytes.
     */
    public KeyPair keyPair(String purpose) {
        byte[] privateKey = bytes(purpose, ED25519_KEY_BYTES);
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
            generator.initialize(NamedParameterSpec.ED25519, new SecureRandom() {
                @Override
                public void nextBytes(byte[] bytes) {
                    System.arraycopy(privateKey, 0, bytes, 0, bytes.length);
                }
            });
            KeyPair pair = generator.generateKeyPair();
            if (!Arrays.equals(((EdECPrivateKey) pair.getPrivate()).getBytes().orElse(null), privateKey)) {
                throw new GeneralSecurityException(generator.getProvider() + " has generated another key");
            }
            return pair;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive an Ed25519 key", e);
        }
    }
}
