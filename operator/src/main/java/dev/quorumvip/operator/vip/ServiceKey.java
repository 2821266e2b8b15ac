package dev.quorumvip.operator.vip;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** Identifies a Service. */
public record ServiceKey(String namespace, String name) implements Comparable<ServiceKey> {
    /** A VirtualIP's name is a DNS label. */
    private static final int NAME_MAX = 63;

    private static final int HASH_BYTES = 5;
    private static final String NAMESPACE_LABEL = "quorumvip.io/service-namespace";
    private static final String NAME_LABEL = "quorumvip.io/service-name";

    /** The Service that a VirtualIP belongs to. A user may copy the labels, so the VirtualIP's name must fit them. */
    public static Optional<ServiceKey> of(String vip, Map<String, String> labels) {
        String namespace = labels.get(NAMESPACE_LABEL);
        String name = labels.get(NAME_LABEL);
        return namespace == null || name == null
                ? Optional.empty()
                : Optional.of(new ServiceKey(namespace, name))
                        .filter(key -> key.vip().equals(vip));
    }

    /** The labels that mark a VirtualIP as this Service's. */
    public Map<String, String> labels() {
        return Map.of(NAMESPACE_LABEL, namespace, NAME_LABEL, name);
    }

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
    public ServiceKey sharing(String shared) {
        return new ServiceKey(namespace, "shared-" + hash(shared));
    }

    /** Its name for a reader in a namespace: {@code name} in its own, and {@code namespace/name} elsewhere. */
    public String relativeTo(String other) {
        return namespace.equals(other) ? name : toString();
    }

    @Override
    public int compareTo(ServiceKey other) {
        return toString().compareTo(other.toString());
    }

    public static String hash(String text) {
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
