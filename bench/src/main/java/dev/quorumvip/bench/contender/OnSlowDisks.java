package dev.quorumvip.bench.contender;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.agent.SlowDisks;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Agents whose disks become slow once their cluster is formed.
 *
 * @param onFastDisks the same agents without the delay
 * @param sync is added to each fsync
 */
public record OnSlowDisks(Contender onFastDisks, QuorumVipContender timing, Path launcher, Duration sync)
        implements Contender {
    /** Twice the budget of a failover with an election, so that an outage beyond the budget is still measured. */
    private static final int SYNCS = 20;

    /** Empty unless the contender is this checkout or an earlier release on plain machines. */
    public static Optional<Contender> of(Contender contender, Duration sync) {
        return switch (contender) {
            case QuorumVipContender ours -> Optional.of(new OnSlowDisks(ours, ours, Launcher.path(), sync));
            case EarlierRelease release ->
                Optional.of(new OnSlowDisks(release, release.timing(), release.launcher(), sync));
            default -> Optional.empty();
        };
    }

    @Override
    public String label() {
        return onFastDisks.label() + " fsync " + sync.toMillis() + " ms";
    }

    @Override
    public boolean ours() {
        return onFastDisks.ours();
    }

    @Override
    public boolean hasLeader() {
        return true;
    }

    @Override
    public Duration faultLasts() {
        return timing.faultLasts().plus(sync.multipliedBy(SYNCS));
    }

    @Override
    public Standing start(TestNetwork network, Path directory) throws IOException {
        Cluster cluster = Cluster.on(network, directory);
        cluster.nodes().forEach(node -> cluster.install(node, launcher));
        SlowDisks disks = SlowDisks.install(cluster, directory);
        Standing standing = timing.start(cluster);
        disks.delayBy(sync);
        return standing;
    }
}
