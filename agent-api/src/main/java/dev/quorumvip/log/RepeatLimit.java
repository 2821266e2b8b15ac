package dev.quorumvip.log;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * Bounds the rate of warnings and errors. A line must fit three token buckets: that of identical lines, that of its message
 * with any values, and that of its logger. So a flood of one line does not hide the same message about another VIP.
 * Thread-safe.
 */
public final class RepeatLimit {
    /** The log key for the number of lines with the same message that were dropped since the last one. */
    public static final String SUPPRESSED = "suppressed";

    /** For each kind of bucket. The least recently used is forgotten. */
    private static final int MOST_BUCKETS = 512;

    private final Buckets lines = new Buckets(5, Duration.ofMinutes(1));
    private final Buckets messages = new Buckets(50, Duration.ofSeconds(5));
    private final Buckets loggers = new Buckets(200, Duration.ofSeconds(1));
    private final LongSupplier nanos;

    /** @param nanos a monotonic clock */
    public RepeatLimit(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Decides on one line.
     *
     * @param message the text without its values
     * @param values all that distinguishes two lines with this message
     * @return empty if the line must be dropped; otherwise the value for {@link #SUPPRESSED}
     */
    public synchronized OptionalLong admit(String logger, String message, String values) {
        long now = nanos.getAsLong();
        // Hashes, because values can be long. A collision only makes two lines share a bucket.
        int ofMessage = 31 * logger.hashCode() + message.hashCode();
        Bucket sameMessage = messages.of(ofMessage, now);
        List<Bucket> all = List.of(
                lines.of(31 * ofMessage + values.hashCode(), now), sameMessage, loggers.of(logger.hashCode(), now));
        for (Bucket bucket : all) {
            if (!bucket.hasToken(now)) {
                sameMessage.dropped++;
                return OptionalLong.empty();
            }
        }
        for (Bucket bucket : all) {
            bucket.take(now);
        }
        long dropped = sameMessage.dropped;
        sameMessage.dropped = 0;
        return OptionalLong.of(dropped);
    }

    private static final class Buckets {
        private final SequencedMap<Integer, Bucket> byKey = new LinkedHashMap<>(16, 0.75f, true);
        private final int burst;
        private final long intervalNanos;

        Buckets(int burst, Duration interval) {
            this.burst = burst;
            this.intervalNanos = interval.toNanos();
        }

        Bucket of(int key, long now) {
            Bucket bucket = byKey.get(key);
            if (bucket == null) {
                bucket = new Bucket(this, now);
                byKey.put(key, bucket);
                if (byKey.size() > MOST_BUCKETS) {
                    byKey.pollFirstEntry();
                }
            }
            return bucket;
        }
    }

    private static final class Bucket {
        private final Buckets kind;
        private long fullAtNanos;
        private long dropped;

        Bucket(Buckets kind, long now) {
            this.kind = kind;
            this.fullAtNanos = now;
        }

        boolean hasToken(long now) {
            return fullAtNanos - now <= (kind.burst - 1) * kind.intervalNanos;
        }

        void take(long now) {
            fullAtNanos = now + Math.max(0, fullAtNanos - now) + kind.intervalNanos;
        }
    }
}
