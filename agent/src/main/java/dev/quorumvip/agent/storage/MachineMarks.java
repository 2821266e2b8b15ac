package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Marks that identify a machine, as far as the agent's user may read them. A copied machine may have some of the same,
 * and a machine's marks may change. So different marks are only a reason for further checks.
 *
 * @param marks by kind
 */
public record MachineMarks(SortedMap<String, String> marks) {
    /** No marks, if none can be read. */
    public static final MachineMarks NONE = new MachineMarks(new TreeMap<>());

    /** The agent's address. It is stored with the marks but never compared. */
    private static final String CLUSTER_ADDRESS = "cluster-address";

    private static final String HARDWARE_ADDRESS = "hardware-address";

    /** Only root can read the second one. */
    private static final Map<String, Path> FILES =
            Map.of("machine-id", Path.of("/etc/machine-id"), "product-uuid", Path.of("/sys/class/dmi/id/product_uuid"));

    public MachineMarks {
        marks = Collections.unmodifiableSortedMap(new TreeMap<>(marks));
    }

    /** The marks of this machine. {@code ip} is one of its addresses. */
    public static MachineMarks ofThisMachine(InetAddress ip) {
        SortedMap<String, String> marks = new TreeMap<>();
        FILES.forEach((kind, file) -> {
            try {
                String content = Files.readString(file).strip();
                if (!content.isEmpty()) {
                    marks.put(kind, hashed(content));
                }
            } catch (IOException e) {
                // The file does not exist on this machine, or this user may not read it.
            }
        });
        try {
            NetworkInterface link = NetworkInterface.getByInetAddress(ip);
            byte[] mac = link == null ? null : link.getHardwareAddress();
            if (mac != null) {
                marks.put(HARDWARE_ADDRESS, HexFormat.ofDelimiter(":").formatHex(mac));
            }
        } catch (IOException e) {
            // The other marks have to be enough.
        }
        return new MachineMarks(marks);
    }

    MachineMarks at(ClusterAddress address) {
        SortedMap<String, String> more = new TreeMap<>(marks);
        more.put(CLUSTER_ADDRESS, address.toString());
        return new MachineMarks(more);
    }

    Optional<ClusterAddress> address() {
        return Optional.ofNullable(marks.get(CLUSTER_ADDRESS)).map(ClusterAddress::parse);
    }

    /** Whether all marks that both have are the same. */
    boolean agreeWith(MachineMarks others) {
        return marks.entrySet().stream()
                .allMatch(mark -> mark.getValue().equals(others.marks.getOrDefault(mark.getKey(), mark.getValue())));
    }

    /** These marks, completed with former ones that cannot be read now. */
    MachineMarks after(MachineMarks former) {
        SortedMap<String, String> all = new TreeMap<>(former.marks);
        all.putAll(marks);
        return new MachineMarks(all);
    }

    /**
     * Stores a hash only: by machine-id(5) the id should not leave the machine, and data directories get into backups.
     */
    private static String hashed(String content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(("quorum-vip " + content).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
