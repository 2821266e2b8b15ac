package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.serving.address.VipRoute.Advertised;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

/** The grants of all clusters in a {@link RecoverySimulation}. Fencing tokens must rise, and route metrics must fall. */
final class RecoveryGrants {
    /** A later holder lost to an earlier one. */
    static final class GrantWentBackError extends AssertionError {
        private static final long serialVersionUID = 1L;

        GrantWentBackError(String message) {
            super(message);
        }
    }

    private static final int MOST_MISSED = 20_000;
    private static final long CLOCK_RESOLUTION_MILLIS = 2_000;

    private record Issued(long foundedAtMillis, long first, long last) {}

    private final Random random;
    private final Map<UUID, Issued> clusters = new HashMap<>();

    RecoveryGrants(Random random) {
        this.random = random;
        clusters.put(
                RecoverySimulation.LOST, new Issued(0, 1, 1 + random.nextInt(random.nextBoolean() ? 10 : 3_000_000)));
    }

    /** What a member of that cluster has on disk. Its log may be behind. */
    SavedDefinitions knownOf(UUID cluster) {
        Issued issued = Objects.requireNonNull(clusters.get(cluster));
        long seen = Math.max(issued.first(), issued.last() - random.nextInt(MOST_MISSED));
        return new SavedDefinitions(
                cluster,
                1,
                FeatureLevel.NEWEST.value(),
                0,
                List.of(new SavedDefinitions.Vip("web", 1, "{\"addresses\":[\"10.0.0.50/24\"]}")),
                0,
                List.of(),
                Optional.empty(),
                false,
                Optional.of(seen),
                Optional.empty());
    }

    /**
     * The founder in this record serves under its first grant. Only the wall clock can order it after a recovery that it
     * has not heard of. The metric is promised to fall only from a cluster whose definitions it has.
     */
    void serves(RecoveryRecord record, GrantNumber grant, Supplier<String> where) {
        RecoveredCluster own = record.successor();
        if (clusters.containsKey(own.id())) {
            return;
        }
        clusters.forEach((cluster, earlier) -> {
            GrantNumber last = new GrantNumber(earlier.last());
            boolean wasMember =
                    record.next().orElseThrow().definitions().clusterId().equals(cluster);
            boolean later = record.retires(cluster)
                    || own.atEpochMillis() - earlier.foundedAtMillis() >= CLOCK_RESOLUTION_MILLIS;
            if ((later && grant.compareTo(last) <= 0)
                    || (wasMember && Advertised.metricOf(grant) >= Advertised.metricOf(last))) {
                throw new GrantWentBackError("grant " + grant + " after " + last + ", " + where.get());
            }
        });
        clusters.put(
                own.id(), new Issued(own.atEpochMillis(), grant.value(), grant.value() + random.nextInt(MOST_MISSED)));
    }
}
