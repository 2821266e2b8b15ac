package dev.quorumvip.agent.serving.layer2.announcement;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;

/**
 * Rate-limits frames on one interface. Switches with ARP inspection disable a port that sends too many.
 *
 * <p>An idle cluster causes at most {@value #LOWEST_LIMIT} frames a second on a port: three presence frames, one refresh of two
 * frames, one observer request, and the kernel's replies to two observers. With a limit, all frames together stay within it, and
 * lower-ranked frames wait while a higher-ranked frame is waiting. Times are clock readings.
 */
public final class FrameBudget {
    public static final int NO_LIMIT = 0;
    public static final int LOWEST_LIMIT = 8;

    /** One second, plus a margin for jitter in transit. */
    private static final long WINDOW = Duration.ofMillis(1_100).toNanos();

    /** The kernel's replies to observers, which the agent cannot delay. */
    private static final int REPLIES = 2;

    /** Reserved where presence frames are sent. Otherwise the other agents would consider this node cut off. */
    private static final int PRESENCES = 3;

    /** A refused sender retries within this time, unless it no longer needs to send. */
    private static final long WAITS = Duration.ofMillis(250).toNanos();

    static final long ASK_AGAIN = Duration.ofMillis(50).toNanos();

    /** Frame priorities, highest first. */
    enum Rank {
        PRESENCE,
        /** The first announcement of an address. */
        FIRST,
        QUESTION,
        REPETITION,
        /** Limited to one a second, even without a rate limit. */
        REFRESH
    }

    private record Frame(long atNanos, Rank rank) {}

    private final int limit;
    private final Deque<Frame> recent = new ArrayDeque<>();
    private final Map<Rank, Long> sentAt = new EnumMap<>(Rank.class);
    private final Map<Rank, Long> refusedAt = new EnumMap<>(Rank.class);

    /** @param limit frames a second, or {@link #NO_LIMIT} */
    FrameBudget(int limit) {
        this.limit = limit;
    }

    /** Returns 0 if this many frames may be sent now, or else the nanoseconds after which to retry. */
    long waitNanos(Rank rank, int frames, long now) {
        if (rank == Rank.REFRESH && isWithin(sentAt, rank, WINDOW, now)) {
            return sentAt.getOrDefault(rank, now) + WINDOW - now;
        }
        if (limit == NO_LIMIT || (!yields(rank, now) && frames <= room(rank, now))) {
            return 0;
        }
        refusedAt.put(rank, now);
        return ASK_AGAIN;
    }

    void sent(Rank rank, int frames, long now) {
        sentAt.put(rank, now);
        for (int i = 0; i < frames && limit != NO_LIMIT; i++) {
            recent.add(new Frame(now, rank));
        }
    }

    private boolean yields(Rank rank, long now) {
        return refusedAt.keySet().stream()
                .anyMatch(other ->
                        other != Rank.PRESENCE && other.compareTo(rank) < 0 && isWithin(refusedAt, other, WAITS, now));
    }

    private long room(Rank rank, long now) {
        while (!recent.isEmpty() && now - recent.getFirst().atNanos >= WINDOW) {
            recent.removeFirst();
        }
        long room = (long) limit - REPLIES - recent.size();
        if (rank == Rank.PRESENCE || !isWithin(sentAt, Rank.PRESENCE, WINDOW, now)) {
            return room;
        }
        long presences =
                recent.stream().filter(frame -> frame.rank == Rank.PRESENCE).count();
        return room - Math.max(0, PRESENCES - presences);
    }

    private static boolean isWithin(Map<Rank, Long> times, Rank rank, long nanos, long now) {
        Long at = times.get(rank);
        return at != null && now - at < nanos;
    }
}
