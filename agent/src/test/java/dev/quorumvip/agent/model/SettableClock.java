package dev.quorumvip.agent.model;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that stands still until a test moves it, and the timers of the simulated kernel with it. */
public final class SettableClock implements MonotonicClock {
    private final AtomicLong nanos = new AtomicLong(Duration.ofHours(1).toNanos());

    @Override
    public long nanos() {
        return nanos.get();
    }

    @Override
    public long timeoutWithin(long timeout) {
        return timeout;
    }

    /** Lets this much time pass. */
    public void advance(Duration by) {
        nanos.addAndGet(by.toNanos());
    }
}
