package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.runtime.DiskLatency;
import java.time.Duration;

/** Delays each sync of a peer's vote, configuration and log. */
final class SlowDisk extends DiskLatency {
    private volatile Duration delay;

    SlowDisk(Duration delay) {
        super(System::nanoTime);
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
