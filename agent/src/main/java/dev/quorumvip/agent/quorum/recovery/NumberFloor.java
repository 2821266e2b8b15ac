package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Chooses the number above which a recovered cluster numbers its grants and revisions. The founder may have missed any number of
 * grants, and even whole recoveries.
 *
 * <p>Fencing tokens and revisions are compared in full, but routers see only a grant's remainder modulo
 * {@link GrantNumber#ROUTE_METRICS}. So the quotient and the remainder both have to rise:
 *
 * <ul>
 *   <li>The quotient follows the wall clock, which covers everything that the founder has missed. If the clock is behind, it
 *       still rises by one for each recovery.
 *   <li>The remainder skips at least {@link #STEP} grants for each recovery that the founder knows of. Within a step it follows
 *       the clock too, which usually orders two founders that have not heard of each other. It is guaranteed to rise only if the
 *       founder was a member of the lost cluster.
 * </ul>
 */
public final class NumberFloor {
    /** Enough for a hundred failovers of a thousand VIPs. The route metrics last for 75 recoveries. */
    private static final long STEP = 100_000;

    /** With this epoch and tick, numbers stay below 2^53, and thus exact in every JSON parser, until 2064. */
    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private static final Duration TICK = Duration.ofSeconds(2);

    private NumberFloor() {}

    /** The time to record for a recovery: at least a tick after the last known recovery, regardless of the clock. */
    static long timeOfRecovery(long nowEpochMillis, Optional<RecoveryRecord> earlier) {
        long after = earlier.map(known -> known.successor().atEpochMillis() + TICK.toMillis())
                .orElse(EPOCH.toEpochMilli());
        return Math.max(nowEpochMillis, after);
    }

    /** The floor for the successor in this record; empty unless this machine is about to found it. */
    public static Optional<Long> of(RecoveryRecord record) {
        return record.next().filter(NextNode::founds).map(next -> of(record, next.definitions()));
    }

    private static long of(RecoveryRecord record, SavedDefinitions own) {
        long known = own.lastNumber().orElse(0L);
        long recoveries = record.retired().stream()
                .dropWhile(retired -> known > 0 && !retired.clusterId().equals(own.clusterId()))
                .count();
        long ticks = Math.max(0, record.successor().atEpochMillis() - EPOCH.toEpochMilli()) / TICK.toMillis();

        long quotient = Math.max(ticks, known / GrantNumber.ROUTE_METRICS + recoveries);
        long steps = known % GrantNumber.ROUTE_METRICS / STEP + 2 * recoveries;
        return quotient * GrantNumber.ROUTE_METRICS + steps * STEP + ticks % STEP;
    }
}
