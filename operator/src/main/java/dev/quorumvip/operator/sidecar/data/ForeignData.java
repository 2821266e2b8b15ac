package dev.quorumvip.operator.sidecar.data;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets aside the data of another Kubernetes cluster, before the agent of a static Pod or of the DaemonSet starts. */
public final class ForeignData {
    private static final Logger LOG = LoggerFactory.getLogger(ForeignData.class);

    /** A running agent holds a lock on this file. */
    private static final String LOCK = "lock";

    /** The Kubernetes cluster in which the agent is about to start. */
    public interface Cluster {
        /** A value that is known without the API server, and is never the same in two clusters. It may change within one. */
        String stamp();

        /** The UID of the namespace kube-system. */
        String uid() throws IOException, InterruptedException;

        /** No agent of this cluster started before this time. */
        Instant createdAt() throws IOException, InterruptedException;

        /** Whether the cluster's own records name the agents' cluster that the data belongs to. */
        default boolean claims(AgentData data) throws IOException, InterruptedException {
            return false;
        }
    }

    private ForeignData() {}

    /** Changes nothing if the data belongs to this cluster, or if there is none. */
    public static void setAside(AgentData data, Cluster cluster, Instant now) throws IOException, InterruptedException {
        if (isForeign(data, cluster)) {
            requireUnused(data);
            LOG.atWarn()
                    .addKeyValue("directory", data.setAside(now))
                    .log("set aside the data of another Kubernetes cluster");
        }
    }

    private static boolean isForeign(AgentData data, Cluster cluster) throws IOException, InterruptedException {
        Optional<AgentData.Origin> origin = data.origin();
        if (origin.isPresent()) {
            return !origin.get().stamp().equals(cluster.stamp())
                    && !origin.get().cluster().equals(cluster.uid())
                    && !cluster.claims(data);
        }
        Optional<Instant> createdAt = data.createdAt();
        return createdAt.isPresent() && cluster.createdAt().isAfter(createdAt.get()) && !cluster.claims(data);
    }

    private static void requireUnused(AgentData data) throws IOException {
        Path lock = data.path().resolve(LOCK);
        if (!Files.exists(lock)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            if (channel.tryLock() == null) {
                throw new IOException("another agent on this machine uses the data directory. Stop that agent");
            }
        }
    }
}
