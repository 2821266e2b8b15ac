package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.storage.DiskRoom;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Ratis' settings: for a log of small entries on a small disk, and for quick elections. */
final class RatisSettings {
    /** The largest entry. Entries are small, and a batch that does not fit is a bug in the caller. */
    static final int ENTRY_BYTES_MAX = DiskRoom.BYTES / 2;

    /** The most bytes of entries in one request. Ratis reads no larger entry from its log. */
    static final SizeInBytes BATCH_MAX = SizeInBytes.valueOf("256KB");

    private static final SizeInBytes MEGABYTE = SizeInBytes.valueOf("1MB");

    /** A start applies all entries after the newest snapshot again, which takes a cold JVM a millisecond each. */
    private static final int SNAPSHOT_EACH = 100;

    /** A peer that missed no more than so many entries gets them one by one, and needs no snapshot. */
    private static final int ENTRIES_KEPT = 750;

    /** From the oldest of them on, an agent that was restarted tells what happened before ({@link EarlierEntries}). */
    private static final int SNAPSHOTS_KEPT = 10;

    private static final int PENDING_WRITES_MAX = 1_024;

    /** Keeps the path as it is. Ratis would split a setting at its commas, and replace {@code ${name}} in it. */
    private static final class WithStorage extends RaftProperties {
        private final File storage;

        WithStorage(File storage) {
            this.storage = storage;
        }

        @Override
        public List<File> getFiles(String name, List<File> otherwise) {
            return name.equals(RaftServerConfigKeys.STORAGE_DIR_KEY)
                    ? List.of(storage)
                    : super.getFiles(name, otherwise);
        }
    }

    private RatisSettings() {}

    static RaftProperties properties(RatisConfig config, File storage) {
        RaftProperties p = new WithStorage(storage.getAbsoluteFile());
        RaftConfigKeys.Rpc.setType(p, new RaftTransport());
        RaftServerConfigKeys.setRemovedGroupsDir(p, new File(storage, "removed"));
        elections(p, config.timing());
        log(p);
        RaftServerConfigKeys.setStagingTimeout(p, time(config.timing().membership()));
        RaftServerConfigKeys.setStagingCatchupGap(p, 10);
        // By default Ratis closes the peer after the process was suspended for a minute.
        RaftServerConfigKeys.setCloseThreshold(p, time(Duration.ofDays(365)));
        return p;
    }

    private static void elections(RaftProperties p, RatisConfig.Timing timing) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(p, time(timing.electionMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(p, time(timing.electionMax()));
        RaftServerConfigKeys.LeaderElection.setPreVote(p, true);
        // Ratis also steps down after a pause of the process that is this long, even if it has no other peer. A pause
        // that is too short for an election is no reason to.
        long pauseMillis = Math.max(500, timing.electionMax().toMillis() / 2);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, time(Duration.ofMillis(pauseMillis)));
    }

    private static void log(RaftProperties p) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(p, SizeInBytes.valueOf("256KB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(p, SizeInBytes.valueOf("16KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(p, SizeInBytes.valueOf("272KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(p, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(p, MEGABYTE);
        RaftServerConfigKeys.Log.setQueueByteLimit(p, SizeInBytes.valueOf("4MB"));
        // Writing the commit index to the log would double the writes, and a new leader's first entry contains it
        // anyway.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(p, false);
        RaftServerConfigKeys.Log.setCorruptionPolicy(p, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        // By default (Ratis 3.3.0) a follower takes entries that it has still to write for written ones. It may then
        // apply its own old entries at their indexes, which were never committed.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(p, false);
        RaftServerConfigKeys.Log.setPurgeGap(p, 1);
        // Old entries are deleted even if a peer that is down needs them. It gets a snapshot when it returns.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(p, true);
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(p, ENTRIES_KEPT);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(p, BATCH_MAX);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(p, MEGABYTE);
        RaftServerConfigKeys.Write.setElementLimit(p, PENDING_WRITES_MAX);
        RaftServerConfigKeys.Write.setByteLimit(p, SizeInBytes.valueOf("8MB"));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(p, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(p, SNAPSHOT_EACH);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(p, SNAPSHOTS_KEPT);
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(p, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(p, false);
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
