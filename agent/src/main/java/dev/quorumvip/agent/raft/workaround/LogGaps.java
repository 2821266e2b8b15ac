package dev.quorumvip.agent.raft.workaround;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;

/**
 * Deletes log segments that a snapshot has replaced, and that a crash left before a gap. Ratis 3.3.0 installs a snapshot
 * before it deletes the old log, and it deletes newer segments first. With a gap it does not start, or takes no more entries.
 */
public final class LogGaps {
    /** Segments are named {@code log_100-199}, and the newest {@code log_inprogress_200}. */
    private static final Pattern BETWEEN_PARTS = Pattern.compile("[_-]");

    private LogGaps() {}

    /**
     * Runs before Ratis opens the log.
     *
     * @param snapshot the index of the last entry in the newest snapshot
     * @param mayBeInstalled whether that snapshot may be a leader's; the log always reaches up to one of this peer's own
     * @param entryMax the largest entry that the log may have
     */
    public static void close(RaftStorage storage, long snapshot, boolean mayBeInstalled, SizeInBytes entryMax)
            throws IOException {
        List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
        int keptFrom = segments.size();
        long firstKept = snapshot + 1;
        for (LogSegmentPath segment : segments.reversed()) {
            List<String> name =
                    List.of(BETWEEN_PARTS.split(String.valueOf(segment.getPath().getFileName()), -1));
            boolean open = name.get(1).equals("inprogress");
            long first = Long.parseLong(name.get(open ? 2 : 1));
            boolean beforeGap = open
                    ? mayBeInstalled && first + entriesOf(segment, entryMax) < firstKept
                    : firstKept <= snapshot + 1 && Long.parseLong(name.get(2)) + 1 < firstKept;
            if (beforeGap) {
                break;
            }
            keptFrom--;
            firstKept = first;
        }
        for (LogSegmentPath segment : segments.subList(0, keptFrom)) {
            Files.delete(segment.getPath());
        }
    }

    private static int entriesOf(LogSegmentPath segment, SizeInBytes entryMax) throws IOException {
        return LogSegment.readSegmentFile(
                segment.getPath().toFile(), segment.getStartEnd(), entryMax, CorruptionPolicy.EXCEPTION, null, null);
    }
}
