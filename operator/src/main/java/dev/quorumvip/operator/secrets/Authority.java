package dev.quorumvip.operator.secrets;

import dev.quorumvip.tls.Der;
import dev.quorumvip.tls.TlsRole;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import javax.security.auth.x500.X500Principal;

/**
 * A certificate authority of this installation's own. Its key is nowhere but in this object, so that nobody can issue further
 * certificates once it is forgotten.
 */
final class Authority {
    /** Machines whose clocks are behind take a new certificate as well. */
    private static final Duration CLOCKS_DIFFER_BY = Duration.ofDays(1);

    /** RFC 5758 §3.2: ecdsa-with-SHA256. */
    private static final Algorithm ECDSA = new Algorithm("SHA256withECDSA", "2a8648ce3d040302");

    /** RFC 8410 §3: id-Ed25519. */
    private static final Algorithm ED25519 = new Algorithm("Ed25519", "2b6570");

    /** RFC 5280 §4.1.2.5: no expiry. */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    /** Of the extensions in RFC 5280 §4.2.1. */
    private static final String SUBJECT_KEY = "551d0e";

    private static final String KEY_USAGE = "551d0f";
    private static final String ALTERNATIVE_NAME = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String AUTHORITY_KEY = "551d23";
    private static final String EXTENDED_KEY_USAGE = "551d25";

    private static final byte[] SERVER_AND_CLIENT =
            Der.sequence(Der.identifier("2b06010505070301"), Der.identifier("2b06010505070302"));

    private static final int KEY_ID_BYTES = 20;
    private static final int SERIAL_BITS = 127;

    private final SecureRandom random = new SecureRandom();
    private final X500Principal name = new X500Principal("CN=quorum-vip");
    private final KeyPair keys;
    private final Algorithm algorithm;
    private final Instant from;
    private final Instant until;
    private final String certificate;

    /** @param validity of its own certificate and of all that it issues */
    Authority(Instant now, Duration validity) {
        this(keys(), ECDSA, now.minus(CLOCKS_DIFFER_BY), now.plus(validity));
    }

    /** One whose certificates are valid whatever a machine's clock shows. All that have the same key trust each other's. */
    Authority(KeyPair ed25519) {
        this(ed25519, ED25519, Instant.EPOCH, NEVER);
    }

    private Authority(KeyPair keys, Algorithm algorithm, Instant from, Instant until) {
        this.keys = keys;
        this.algorithm = algorithm;
        this.from = from;
        this.until = until;
        this.certificate = signed(
                name,
                keys.getPublic(),
                extension(BASIC_CONSTRAINTS, true, Der.sequence(Der.yes())),
                // keyCertSign and cRLSign
                extension(KEY_USAGE, true, Der.bits(1, new byte[] {0x06})));
    }

    /** A signature algorithm, by its name in the JDK and its object identifier. */
    private record Algorithm(String name, String identifier) {
        byte[] encoded() {
            return Der.sequence(Der.identifier(identifier));
        }
    }

    /** A certificate with its key, both PEM. */
    record Issued(String certificate, String key) {}

    /** Whether this PEM text begins with the certificate of an authority that static Pods have derived. */
    static boolean isDerived(String certificates) {
        try {
            X509Certificate first = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificates.getBytes(StandardCharsets.US_ASCII)));
            return first.getSigAlgName().equals(ED25519.name())
                    && first.getNotAfter().toInstant().equals(NEVER);
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Its own certificate, PEM. */
    String certificate() {
        return certificate;
    }

    /** A certificate for an agent or an operator, which are server and client both. */
    Issued issue(TlsRole... roles) {
        KeyPair own = keys();
        byte[][] dnsNames = Arrays.stream(roles)
                .map(role -> Der.element(0x82, role.dnsName().getBytes(StandardCharsets.US_ASCII)))
                .toArray(byte[][]::new);
        String issued = signed(
                new X500Principal("CN=" + roles[0].dnsName()),
                own.getPublic(),
                extension(BASIC_CONSTRAINTS, true, Der.sequence()),
                // digitalSignature
                extension(KEY_USAGE, true, Der.bits(7, new byte[] {(byte) 0x80})),
                extension(EXTENDED_KEY_USAGE, false, SERVER_AND_CLIENT),
                extension(ALTERNATIVE_NAME, false, Der.sequence(dnsNames)),
                extension(AUTHORITY_KEY, false, Der.sequence(Der.element(0x80, keyId(keys.getPublic())))));
        return new Issued(issued, pem("PRIVATE KEY", own.getPrivate().getEncoded()));
    }

    /** RFC 5280 §4.1. */
    private String signed(X500Principal subject, PublicKey key, byte[]... extensions) {
        byte[][] all = Arrays.copyOf(extensions, extensions.length + 1);
        all[extensions.length] = extension(SUBJECT_KEY, false, Der.octets(keyId(key)));
        byte[] content = Der.sequence(
                Der.element(0xA0, Der.integer(BigInteger.TWO)),
                Der.integer(new BigInteger(SERIAL_BITS, random).add(BigInteger.ONE)),
                algorithm.encoded(),
                name.getEncoded(),
                Der.sequence(Der.time(from), Der.time(until)),
                subject.getEncoded(),
                key.getEncoded(),
                Der.element(0xA3, Der.sequence(all)));
        try {
            Signature signature = Signature.getInstance(algorithm.name());
            signature.initSign(keys.getPrivate());
            signature.update(content);
            return pem("CERTIFICATE", Der.sequence(content, algorithm.encoded(), Der.bits(0, signature.sign())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK cannot sign with " + algorithm.name(), e);
        }
    }

    private static byte[] extension(String identifier, boolean critical, byte[] value) {
        return critical
                ? Der.sequence(Der.identifier(identifier), Der.yes(), Der.octets(value))
                : Der.sequence(Der.identifier(identifier), Der.octets(value));
    }

    /** RFC 7093 §2: the beginning of a hash will do. */
    private static byte[] keyId(PublicKey key) {
        try {
            return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), KEY_ID_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support SHA-256", e);
        }
    }

    private static KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not support the curve P-256", e);
        }
    }

    private static String pem(String label, byte[] der) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }
}
