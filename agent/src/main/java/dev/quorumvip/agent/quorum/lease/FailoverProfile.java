package dev.quorumvip.agent.quorum.lease;

import java.time.Duration;

/** A named {@link LeaseTiming}: a trade-off between fast failover and tolerance for pauses of a healthy holder. */
public enum FailoverProfile {
    /** For machines that never stall: L = 200 ms, H = 40 ms. */
    FAST(Duration.ofMillis(200), Duration.ofMillis(40)),

    /** L = 500 ms, H = 100 ms. */
    BALANCED(Duration.ofMillis(500), Duration.ofMillis(100)),

    /** For overcommitted machines and slow networks: L = 2 s, H = 400 ms. */
    CONSERVATIVE(Duration.ofSeconds(2), Duration.ofMillis(400));

    /** The default profile. */
    public static final FailoverProfile DEFAULT = BALANCED;

    private final Duration leaseDuration;
    private final Duration renewInterval;

    FailoverProfile(Duration leaseDuration, Duration renewInterval) {
        this.leaseDuration = leaseDuration;
        this.renewInterval = renewInterval;
    }

    /** The profile's timing. The configuration can override each value. */
    public LeaseTiming timing() {
        return new LeaseTiming(leaseDuration, renewInterval);
    }
}
