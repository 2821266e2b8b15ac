package dev.quorumvip.operator.sidecar.data;

import dev.quorumvip.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The agent's data directory, and the record of the Kubernetes cluster that it belongs to. */
public record AgentData(Path path) {
    private static final int AGENT_USER = 65532;

    // The agent leaves these two alone when it starts a new node.
    private static final String ORIGIN = "kubernetes";
    private static final String SET_ASIDE = "other-cluster-";

    /** The first file that an agent writes. */
    private static final String IDENTITY = "identity";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    /**
     * The Kubernetes cluster in which the data was last used.
     *
     * @param cluster the UID of its namespace kube-system
     * @param stamp {@code KubeadmFiles#stamp} at that time
     */
    public record Origin(String cluster, String stamp) {}

    public Optional<Origin> origin() throws IOException {
        Path file = path.resolve(ORIGIN);
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.size() < 2 ? Optional.empty() : Optional.of(new Origin(lines.get(0), lines.get(1)));
    }

    public void record(Origin origin) throws IOException {
        if (!origin().equals(Optional.of(origin))) {
            giveToAgent();
            WholeFile.write(path.resolve(ORIGIN), origin.cluster() + "\n" + origin.stamp() + "\n", "r--r--r--");
        }
    }

    /** When an agent first started here; empty if none has. */
    public Optional<Instant> createdAt() throws IOException {
        Path identity = path.resolve(IDENTITY);
        return Files.exists(identity)
                ? Optional.of(Files.getLastModifiedTime(identity).toInstant())
                : Optional.empty();
    }

    /** The kubelet and the container runtime create a missing directory for root. Only root can take it from another user. */
    public void giveToAgent() throws IOException {
        Object owner = Files.getAttribute(path, "unix:uid");
        if (owner.equals(0)
                || (!owner.equals(AGENT_USER)
                        && Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0))) {
            Files.setAttribute(path, "unix:uid", AGENT_USER);
            Files.setAttribute(path, "unix:gid", AGENT_USER);
        }
    }

    /** Moves all data into a new subdirectory, and returns that. The files that make it foreign go last, in case of a crash. */
    public Path setAside(Instant now) throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(path)) {
            names = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.startsWith(SET_ASIDE) && !name.equals("lost+found"))
                    .sorted(Comparator.comparingInt(List.of(IDENTITY, ORIGIN)::indexOf))
                    .toList();
        }
        Path aside = Files.createDirectory(path.resolve(SET_ASIDE + TIME.format(now)));
        for (String name : names) {
            Files.move(path.resolve(name), aside.resolve(name));
        }
        return aside;
    }
}
