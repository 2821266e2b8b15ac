package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.DiskLatency;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Delays each sync of a peer's vote, configuration and log. */
final class SlowDisk extends DiskLatency {
    private volatile Duration delay;

    SlowDisk(Duration delay) {
        this(delay, System::nanoTime);
    }

    /** @param clock is read before and after each sync */
    SlowDisk(Duration delay, LongSupplier clock) {
        super(clock);
        this.delay = delay;
    }

    Duration delay() {
        return delay;
    }

    void delayBy(Duration next) {
        delay = next;
    }

    @Override
    public Write begin(int syncs) {
        Write write = super.begin(syncs);
        try {
            if (delay.isPositive()) {
                Thread.sleep(delay.multipliedBy(syncs));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return write;
    }
}
