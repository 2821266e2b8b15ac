package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.DiskLatency;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * The duration of a sync on the slowest disk among this peer and the peers that it has recently heard. Each timeout that
 * covers a write is extended by a multiple of it, so a slow disk delays Raft but never stops it.
 *
 * <p>Only completed syncs count. A disk that hangs extends nothing, and is noticed as quickly as a dead peer.
 *
 * <p>Thread-safe.
 */
final class SlowestDisk {
    /** The field in which a peer adds its sync time to Ratis' messages, in milliseconds. Older releases ignore it. */
    private static final int FIELD = 1_000;

    /** The unextended timeouts allow for syncs that are shorter than this. */
    private static final long NEGLIGIBLE_MILLIS = 20;

    /** A longer sync was an outage of the disk rather than its speed. */
    private static final long LONGEST_MILLIS = 5_000;

    /** A report is valid for some heartbeats, plus the syncs of the longest request. */
    private static final long VALID_MILLIS = 5_000;

    /** The most syncs for one request: a term (2), a truncation or an earlier request (2), and a new log segment (2). */
    static final int REQUEST_SYNCS = 6;

    private record Report(long syncMillis, long validUntilNanos) {}

    private final DiskLatency own;
    private final LongSupplier clock;
    private final Map<ByteString, Report> reports = new ConcurrentHashMap<>();

    SlowestDisk(DiskLatency own, LongSupplier clock) {
        this.own = own;
        this.clock = clock;
    }

    /** Zero if all disks are fast. */
    long syncMillis() {
        long slowest = ownMillis();
        if (!reports.isEmpty()) {
            long now = clock.getAsLong();
            reports.values().removeIf(report -> now - report.validUntilNanos > 0);
            for (Report report : reports.values()) {
                slowest = Math.max(slowest, report.syncMillis);
            }
        }
        return slowest;
    }

    private long ownMillis() {
        long millis = own.latest().toMillis();
        return millis < NEGLIGIBLE_MILLIS ? 0 : Math.min(millis, LONGEST_MILLIS);
    }

    /** Adds the time of so many syncs to a timeout. */
    Duration extend(Duration timeout, int syncs) {
        return timeout.plusMillis(syncs * syncMillis());
    }

    /** The most that {@link #extend} adds. */
    static Duration longest(int syncs) {
        return Duration.ofMillis(syncs * LONGEST_MILLIS);
    }

    /** Waits for a result. The timeout is also extended if a disk turns out to be slow during the wait. */
    <T> T await(Future<T> result, Duration timeout, int syncs)
            throws InterruptedException, ExecutionException, TimeoutException {
        long begun = clock.getAsLong();
        while (true) {
            Duration limit = extend(timeout, syncs);
            try {
                return result.get(limit.toNanos() - (clock.getAsLong() - begun), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (extend(timeout, syncs).compareTo(limit) <= 0) {
                    throw e;
                }
            }
        }
    }

    /** Encodes a message for another peer, with this peer's sync time if its disk is slow. */
    byte[] withReport(Message message) {
        long millis = ownMillis();
        if (millis == 0) {
            return message.toByteArray();
        }
        UnknownFieldSet.Field report =
                UnknownFieldSet.Field.newBuilder().addVarint(millis).build();
        return message.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, report).build())
                .build()
                .toByteArray();
    }

    /** Records the sync time in a message of another peer, and returns the message. */
    <M extends Message> M heard(ByteString peer, M message) {
        List<Long> reported = message.getUnknownFields().getField(FIELD).getVarintList();
        if (reported.isEmpty()) {
            reports.remove(peer);
        } else {
            long millis = Math.clamp(reported.getLast(), 0, LONGEST_MILLIS);
            long valid = TimeUnit.MILLISECONDS.toNanos(VALID_MILLIS + REQUEST_SYNCS * millis);
            reports.put(peer, new Report(millis, clock.getAsLong() + valid));
        }
        return message;
    }
}
