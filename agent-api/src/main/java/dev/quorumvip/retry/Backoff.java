package dev.quorumvip.retry;

import java.time.Duration;

/** Pauses that double from {@code first} up to {@code longest}. It has no state, and reads no clock. */
public record Backoff(Duration first, Duration longest) {
    /** The first pause, doubled so many times. A negative number counts as zero. */
    public Duration doubled(int times) {
        return capped(first.multipliedBy(1L << Math.clamp(times, 0, 30)));
    }

    /** The pause that follows {@code previous}. The first one follows zero. */
    public Duration after(Duration previous) {
        return capped(previous.isZero() ? first : previous.multipliedBy(2));
    }

    private Duration capped(Duration pause) {
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
