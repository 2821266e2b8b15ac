package dev.quorumvip.agent.model;

import java.time.Duration;

/**
 * By how much NTP may change the rate of CLOCK_MONOTONIC, on which timers of the kernel and of the JVM run. Leases use
 * a {@link MonotonicClock}, which NTP does not change. By that clock, a timer may end early or late.
 */
public final class ClockSlew {
    /**
     * The kernel takes a tick that is a tenth too short or too long, which is how chrony slews (by a twelfth unless told
     * otherwise), a frequency that is 500 millionths off, and as much again by adjtime(3): {@code ntp_validate_timex()},
     * {@code MAXFREQ} and {@code MAX_TICKADJ} in {@code kernel/time/ntp.c}. What ntpd and systemd-timesyncd do comes to
     * half of that at most.
     */
    private static final long THOUSANDTHS = 101;

    private ClockSlew() {}

    /**
     * The longest time that is certainly over within {@code nanos}, if one of the two is measured by a clock that NTP
     * adjusts and the other by one that it does not.
     */
    public static long within(long nanos) {
        return nanos - Math.ceilDiv(nanos * THOUSANDTHS, 1_000);
    }

    /** The time within which a timer of the kernel certainly ends, in whole milliseconds. */
    public static Duration latest(Duration timer) {
        return Duration.ofMillis(Math.ceilDiv(timer.toMillis() * 1_000, 1_000 - THOUSANDTHS));
    }
}
