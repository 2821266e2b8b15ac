package dev.quorumvip.elect.election;

import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Waiting times that double up to a maximum. Each is shortened by up to a half at random, so that machines do not send
 * their requests at the same time.
 */
final class JitteredBackoff {
    private final Backoff backoff;
    private final RandomGenerator random;
    private Duration last = Duration.ZERO;

    JitteredBackoff(Duration first, Duration longest, RandomGenerator random) {
        this.backoff = new Backoff(first, longest);
        this.random = random;
    }

    /** For requests that failed: 250 ms to 5 s. */
    static JitteredBackoff afterFailures(RandomGenerator random) {
        return new JitteredBackoff(Duration.ofMillis(250), Duration.ofSeconds(5), random);
    }

    /** The next waiting time in nanoseconds. */
    long take() {
        last = backoff.after(last);
        long whole = last.toNanos();
        return whole - random.nextLong(whole / 2 + 1);
    }

    /** Begins again with the shortest. */
    void reset() {
        last = Duration.ZERO;
    }
}
