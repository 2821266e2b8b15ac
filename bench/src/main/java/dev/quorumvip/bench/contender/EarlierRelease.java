package dev.quorumvip.bench.contender;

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
public record EarlierRelease(String name, QuorumVipContender timing, Path launcher) implements Contender {
    /** The system properties in which {@code bin/bench} names the release that it has built. */
    private static final String LAUNCHER = "quorumvip.release";

    private static final String NAME = "quorumvip.release.name";

    /** @throws IllegalArgumentException if {@code bin/bench} has built none */
    public static EarlierRelease built(QuorumVipContender timing) {
        String launcher = System.getProperty(LAUNCHER);
        if (launcher == null) {
            throw new IllegalArgumentException("--against: the release is not built; bin/bench builds it");
        }
        return new EarlierRelease(System.getProperty(NAME, "earlier release"), timing, Path.of(launcher));
    }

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
