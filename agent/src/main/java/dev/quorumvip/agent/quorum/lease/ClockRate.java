package dev.quorumvip.agent.quorum.lease;

import dev.quorumvip.agent.model.ClockSlew;
import java.time.Duration;

/** ρ: by how much the rates of two machines' clocks may differ if NTP does not adjust them (docs/internals/PROTOCOL.md). */
public final class ClockRate {
    /**
     * One part in a thousand. A quartz is off by up to about 100 parts per million, and the kernel's calibration at
     * boot adds about 100 more.
     */
    private static final long PARTS = 1_000;

    private ClockRate() {}

    /**
     * {@code nanos}·(1+ρ), rounded up: how long to wait on this clock so that at least {@code nanos} pass on any other.
     */
    public static long stretch(long nanos) {
        return nanos + Math.ceilDiv(nanos, PARTS);
    }

    /**
     * The longest time that may pass on this clock so that no other clock counts more than {@code promised}, even one
     * that NTP adjusts.
     */
    public static Duration safely(Duration promised) {
        long nanos = ClockSlew.within(promised.toNanos());
        return Duration.ofNanos(nanos - (stretch(nanos) - nanos));
    }
}
