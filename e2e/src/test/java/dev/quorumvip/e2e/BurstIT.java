package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Fleet;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A burst of changes costs no lease, also where agents have normal priority, as in a Pod. */
@Tag("thorough")
@Tag("size")
class BurstIT {
    private static final int VIPS = 1_000;
    private static final Duration LIMIT = Duration.ofSeconds(120);

    /** On a busy machine, shorter leases expire without any burst. */
    private static final String PROFILE = System.getProperty("burst.profile", "conservative");

    @Test
    void noLeaseExpiresWhileAThousandVipsAreDeleted() throws Exception {
        try (TestNetwork network = TestNetwork.create(3);
                Cluster cluster =
                        Cluster.on(network, Path.of("target", "e2e", "BurstIT").toAbsolutePath())) {
            List<Node> nodes = cluster.nodes();
            // Without CAP_SYS_NICE an agent cannot raise its priority.
            Path launcher = Files.writeString(
                    cluster.directory().resolve("unprivileged"),
                    "#!/bin/sh\nexec setpriv --bounding-set=-sys_nice prlimit --nice=0 '%s' \"$@\"\n"
                            .formatted(Launcher.path()));
            Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
            nodes.forEach(node -> cluster.install(node, launcher));
            cluster.found(nodes, "--failover-profile", PROFILE);
            assertThat(cluster.awaitFounded(LIMIT)).as(cluster::condition).isTrue();
            Fleet fleet = new Fleet(cluster, VIPS);
            fleet.define();
            assertThat(Cluster.await(LIMIT, () -> bound(nodes) == VIPS))
                    .as(cluster::condition)
                    .isTrue();
            long expiredBefore = expiries(cluster);

            fleet.delete();

            assertThat(Cluster.await(LIMIT, () -> bound(nodes) == 0))
                    .as(cluster::condition)
                    .isTrue();
            assertThat(expiries(cluster)).as(cluster::condition).isEqualTo(expiredBefore);
        }
    }

    private static long bound(List<Node> nodes) {
        return nodes.stream()
                .flatMap(node -> node.namespace().ip("-o", "-4", "address").lines())
                .filter(line -> line.contains(" 10.78."))
                .count();
    }

    private static long expiries(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> cluster.agent(node).output().lines())
                .filter(line -> line.contains("the lease has expired"))
                .count();
    }
}
