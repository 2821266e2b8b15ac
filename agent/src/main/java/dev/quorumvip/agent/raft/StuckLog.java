package dev.quorumvip.agent.raft;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node gives up because its Raft log is not written: only if the cluster has committed entries without it.
 * Such nodes are a minority. If no disk can be written, all nodes stay and keep their VIPs, because leases need no disk.
 */
final class StuckLog {
    private static final Logger log = LoggerFactory.getLogger(StuckLog.class);

    /** After this time without a finished write the disk counts as broken. Even slow disks need much less. */
    static final Duration WRITE_MAX = Duration.ofSeconds(10);

    private final AtomicLong appliedElsewhere = new AtomicLong(-1);

    private long flushed = -1;
    private long stuckSince;
    private long behindSince;
    private boolean warned;

    /** Another node has applied the log up to here. Any thread may call this. */
    void appliedElsewhere(long index) {
        appliedElsewhere.accumulateAndGet(index, Math::max);
    }

    /**
     * Call it regularly, on one thread.
     *
     * @param flushIndex the last entry that is on the disk
     * @param waits whether something waits for the disk
     */
    boolean givesUp(long flushIndex, boolean waits, long now) {
        if (!waits || flushIndex != flushed) {
            if (warned) {
                log.info("the Raft log is writable again");
            }
            warned = false;
            flushed = flushIndex;
            stuckSince = now;
            behindSince = now;
        } else if (appliedElsewhere.get() <= flushIndex) {
            // When shared storage comes back, some nodes are first. The others get their full time from then on.
            behindSince = now;
            if (!warned && now - stuckSince > WRITE_MAX.toNanos()) {
                warned = true;
                log.warn("this node's disk cannot be written. The cluster commits nothing, so other voters' disks "
                        + "may have failed too. VIPs stay on their holders and cannot move until you repair the disks");
            }
        }
        return now - behindSince > WRITE_MAX.toNanos();
    }
}
