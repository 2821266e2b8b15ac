package dev.quorumvip.e2e.bench.contender;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The agents of an earlier commit, set up like ours. Beside them, a run shows whether this checkout has become slower.
 *
 * @param launcher that commit's {@code bin/quorumvip}
 */
public record EarlierRelease(String name, QuorumVip timing, Path launcher) implements Contender {
    @Override
    public String label() {
        return name + " " + timing.profile();
    }

    /** Its faults cannot be mended here, so they do not fail a run. */
    @Override
    public boolean ours() {
        return false;
    }

    @Override
    public boolean hasLeader() {
        return true;
    }

    @Override
    public Duration faultLasts() {
        return timing.faultLasts();
    }

    @Override
    public Standing start(TestNetwork network, Path directory) throws IOException {
        Cluster cluster = Cluster.on(network, directory);
        cluster.nodes().forEach(node -> cluster.install(node, launcher));
        return timing.start(cluster);
    }
}
