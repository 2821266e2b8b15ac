package dev.quorumvip.operator.service;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** What tells a Service from all others. */
public record ServiceKey(String namespace, String name) implements Comparable<ServiceKey> {
    /** A VirtualIP's name is a DNS label. */
    private static final int NAME_MAX = 63;

    private static final int HASH_BYTES = 5;

    /**
     * The name of its VirtualIP: readable, as far as there is room, and with a hash, since {@code a-b/c} and {@code a/b-c}
     * read alike. Always the same, so that an operator that starts anew finds it. Should two Services have one name all the
     * same, the VirtualIP's labels say whose it is.
     */
    public String vip() {
        String hash = "-" + hash(toString());
        String readable = namespace + "-" + name;
        int room = NAME_MAX - hash.length();
        return (readable.length() <= room
                        ? readable
                        : readable.substring(0, room).replaceFirst("-+$", ""))
                + hash;
    }

    /** Whom the VirtualIP belongs to that Services of this one's namespace have together under a key. */
    ServiceKey sharing(String shared) {
        return new ServiceKey(namespace, "shared-" + hash(shared));
    }

    @Override
    public int compareTo(ServiceKey other) {
        return toString().compareTo(other.toString());
    }

    static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
