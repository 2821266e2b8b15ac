package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.app.config.ClusterSecret;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Pattern;

/** The cluster secret on the command line of {@code quorumvip join}. */
public final class JoinToken {
    /** More than the 128 bits that a secret needs. A multiple of three needs no padding in Base64. */
    private static final int SECRET_BYTES = 24;

    /** Text that neither a shell nor the option parser interprets. */
    private static final Pattern PLAIN = Pattern.compile("[\\w+/.,:%][-\\w+/.,:%=@]*");

    private JoinToken() {}

    /** A new secret that can be given to {@code --token} as it is. */
    static ClusterSecret generate() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return new ClusterSecret(Base64.getUrlEncoder()
                .encodeToString(bytes)
                .replaceFirst("^-", "_")
                .getBytes(StandardCharsets.US_ASCII));
    }

    /** The command that adds another machine to the cluster of {@code member}. */
    public static String command(ClusterAddress member, ClusterSecret secret) {
        String address = member.toString();
        String text = new String(secret.bytes(), StandardCharsets.ISO_8859_1);
        return "quorumvip join "
                + (member.port() == InitCommand.PORT ? address.substring(0, address.lastIndexOf(':')) : address)
                + (PLAIN.matcher(text).matches()
                        ? " --token " + text
                        : " --token-base64 " + Base64.getEncoder().encodeToString(secret.bytes()));
    }
}
