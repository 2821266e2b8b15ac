package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** When a run of a check has to be over. */
final class Deadline {
    private final MonotonicClock clock;
    private final long begunNanos;
    private final long timeoutNanos;

    Deadline(MonotonicClock clock, Duration timeout) {
        this.clock = clock;
        this.begunNanos = clock.nanos();
        this.timeoutNanos = timeout.toNanos();
    }

    Duration passed() {
        return Duration.ofNanos(clock.nanos() - begunNanos);
    }

    /** Zero or negative after the deadline. */
    long nanosLeft() {
        return timeoutNanos - (clock.nanos() - begunNanos);
    }

    boolean hasPassed() {
        return nanosLeft() <= 0;
    }

    /**
     * The remaining time, for the timeout of a socket. It is at least 1, because 0 would mean no timeout.
     *
     * @throws SocketTimeoutException after the deadline
     */
    int millisLeft() throws SocketTimeoutException {
        long nanos = nanosLeft();
        if (nanos <= 0) {
            throw new SocketTimeoutException("the check timed out");
        }
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
    }
}
