package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.tls.KeyDerivation;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key that HKDF derives from the cluster secret and a time of expiry. Until then, members exchange it for the secret. They store no
 * tokens, because each can derive the same key. The secret cannot be computed from it.
 */
public final class JoinToken {

    private static final String SALT = "quorum-vip join token 1";
    private static final int KEY_BYTES = 24;

    private static final Pattern START = Pattern.compile("qv[tw]1\\.");
    private static final Pattern TEXT = Pattern.compile("qv([tw])1\\.([1-9]\\d{0,11})\\.([\\w-]{32})");

    /** Stands in for a token during the founding. Everybody knows its key, so TLS then only encrypts. */
    public static final JoinToken NONE = new JoinToken(new Terms(0, false), new byte[KEY_BYTES]);

    /**
     * What a token allows. The key depends on it, so a holder cannot change it.
     *
     * @param withCertificate whether the holder also gets the member's certificate and key, as the witness of a control plane needs
     */
    public record Terms(long expiresEpochSecond, boolean withCertificate) {

        private String text() {
            return (withCertificate ? "qvw1." : "qvt1.") + expiresEpochSecond;
        }
    }

    private final Terms terms;
    private final byte[] key;

    private JoinToken(Terms terms, byte[] key) {
        this.terms = terms;
        this.key = key;
    }

    public static JoinToken of(byte[] secret, Terms terms) {
        return new JoinToken(terms, new KeyDerivation(SALT, secret).bytes(terms.text(), KEY_BYTES));
    }

    /**
     * Reads {@link #text}; empty if the text is something else, such as a secret.
     *
     * @throws IllegalArgumentException if it only begins like a token
     */
    public static Optional<JoinToken> parse(String text) {
        if (!START.matcher(text).lookingAt()) {
            return Optional.empty();
        }
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "wrong token: it is incomplete or damaged. Copy it again from the output of 'quorumvip members add'");
        }
        return Optional.of(new JoinToken(
                new Terms(Long.parseLong(parts.group(2)), parts.group(1).equals("w")),
                Base64.getUrlDecoder().decode(parts.group(3))));
    }

    public String text() {
        return terms.text() + "." + Base64.getUrlEncoder().encodeToString(key);
    }

    public Terms terms() {
        return terms;
    }

    public Instant expires() {
        return Instant.ofEpochSecond(terms.expiresEpochSecond());
    }

    public boolean isFor(byte[] secret) {
        return equals(of(secret, terms));
    }

    byte[] key() {
        return key.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JoinToken token && terms.equals(token.terms) && MessageDigest.isEqual(key, token.key);
    }

    @Override
    public int hashCode() {
        return terms.hashCode();
    }

    /** Leaves the key out. */
    @Override
    public String toString() {
        return "JoinToken[" + terms + "]";
    }
}
