package dev.quorumvip.agent.model.definition;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the VIP of a Service in a definition without {@code ownerKind}. Operators name it {@code NAMESPACE-NAME-HASH},
 * where the hash is the beginning of the SHA-256 of {@code NAMESPACE/NAME}.
 */
final class ServiceVipName {
    private static final String OPERATOR = "kubernetes/";
    private static final int HASH_BYTES = 5;
    private static final Pattern NAME = Pattern.compile("(.+)-([0-9a-f]{10})");

    /** The operator truncates NAMESPACE-NAME to 52 characters and removes trailing hyphens. The hash then cannot be verified. */
    private static final int MAYBE_CUT = 48;

    private ServiceVipName() {}

    static boolean matches(String vip, String owner) {
        Matcher name = NAME.matcher(vip);
        return owner.startsWith(OPERATOR) && name.matches() && fits(name.group(1), name.group(2));
    }

    private static boolean fits(String readable, String hash) {
        if (readable.length() >= MAYBE_CUT) {
            return true;
        }
        for (int at = readable.indexOf('-'); at >= 0; at = readable.indexOf('-', at + 1)) {
            if (hash(readable.substring(0, at) + "/" + readable.substring(at + 1))
                    .equals(hash)) {
                return true;
            }
        }
        return false;
    }

    private static String hash(String service) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(service.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
