package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.HealthCheck.CheckKind;
import java.time.Duration;

/**
 * Lets the runs of many checks start in small batches. A single run spends a third of its CPU time on waking threads and filling
 * caches, which a batch does only once.
 */
final class CheckBatches {
    /** Fewer checks cost little, and keep their exact times. */
    static final int FROM_CHECKS = 32;

    /** The time between batches for up to {@link #CHECKS_PER_GAP} checks. It is halved for twice as many. */
    private static final Duration LONGEST_GAP = Duration.ofMillis(200);

    private static final int CHECKS_PER_GAP = 128;

    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

    private CheckBatches() {}

    /**
     * Moves a regular run to the last batch before it. That happens once, because an interval of whole seconds leads from one batch
     * to another. Programs gain nothing, so they stay apart.
     *
     * @param checks how many checks this node has
     */
    static long align(long dueNanos, HealthCheck check, int checks) {
        if (checks < FROM_CHECKS
                || check.kind() == CheckKind.EXEC
                || check.timing().interval().toNanos() % SECOND_NANOS != 0) {
            return dueNanos;
        }
        long gap = LONGEST_GAP.toNanos() / Integer.highestOneBit(2 * Math.ceilDiv(checks, CHECKS_PER_GAP) - 1);
        return dueNanos - Math.floorMod(dueNanos, gap);
    }
}
