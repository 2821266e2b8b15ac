package dev.quorumvip.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * The Ed25519 key (RFC 8032) that HKDF-SHA256 (RFC 5869) derives from a cluster secret. All releases must derive the same.
 *
 * @param id names the secret in a handshake; the key cannot be computed from it
 * @param certificate self-signed. It only carries the public key: its names and dates are never checked
 */
record SecretKeyPair(String id, PrivateKey key, X509Certificate certificate) {
    private static final String ALGORITHM = "Ed25519";
    private static final String SALT = "quorum-vip raft tls 1";

    private static final int ID_BYTES = 8;

    /** RFC 8410 §3: id-Ed25519. */
    private static final String ALGORITHM_ID = "2b6570";

    /** RFC 5280 §4.1.2.5: no expiry. */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    static SecretKeyPair of(byte[] secret) {
        try {
            KeyDerivation keys = new KeyDerivation(SALT, secret);
            KeyPair pair = keys.keyPair("key");
            String id = HexFormat.of().formatHex(keys.bytes("id", ID_BYTES));
            return new SecretKeyPair(id, pair.getPrivate(), certificate(pair));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive a TLS key from the cluster secret", e);
        }
    }

    /** RFC 5280 §4.1, version 1. */
    private static X509Certificate certificate(KeyPair pair) throws GeneralSecurityException {
        byte[] algorithm = Der.sequence(Der.identifier(ALGORITHM_ID));
        byte[] name = new X500Principal("CN=quorum-vip cluster secret").getEncoded();
        byte[] content = Der.sequence(
                Der.integer(BigInteger.ONE),
                algorithm,
                name,
                Der.sequence(Der.time(Instant.EPOCH), Der.time(NEVER)),
                name,
                pair.getPublic().getEncoded());
        Signature signature = Signature.getInstance(ALGORITHM);
        signature.initSign(pair.getPrivate());
        signature.update(content);
        byte[] signed = Der.sequence(content, algorithm, Der.bits(0, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed));
    }

    /** The id only. */
    @Override
    public String toString() {
        return id;
    }
}
