package dev.quorumvip.agent.raft;

import java.time.Duration;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;

/**
 * Takes a snapshot when the log has been quiet for a while. A start applies all entries after the newest snapshot again,
 * which takes a cold JVM a millisecond each, and a busy log should not wait for the disk.
 */
final class QuietSnapshots {
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** No entry is applied while a snapshot is written, so a pause within a failover must not count as quiet. */
    private static final int FAILOVER_SYNCS = 10;

    /** Fewer entries are not worth a snapshot. */
    private static final int ENTRIES_MIN = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final LocalPeer local;
    private final ClientId clientId = ClientId.randomId();
    private long applied = -1;
    private long sinceNanos;
    private boolean asked;

    QuietSnapshots(LocalPeer local) {
        this.local = local;
    }

    void look(long now) {
        long index = local.info().getLastAppliedIndex();
        if (index != applied) {
            applied = index;
            sinceNanos = now;
            asked = false;
        } else if (!asked
                && now - sinceNanos
                        > local.disks().extend(QUIET, FAILOVER_SYNCS).toNanos()) {
            asked = true;
            take();
        }
    }

    private void take() {
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                clientId,
                local.id(),
                local.division().getGroup().getGroupId(),
                applied,
                TIMEOUT.toMillis(),
                ENTRIES_MIN);
        // If it fails, Ratis takes one after some more entries.
        var unused = local.server().snapshotManagementAsync(request);
    }
}
