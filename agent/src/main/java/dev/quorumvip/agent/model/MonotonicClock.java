package dev.quorumvip.agent.model;

/**
 * A clock that never steps back, continues while the machine is suspended, and runs at the rate of the machine's
 * hardware, without adjustments by NTP.
 *
 * <p>Its zero point has no meaning and differs between machines: readings of two machines are never compared, only
 * differences of readings of one clock.
 */
@FunctionalInterface
public interface MonotonicClock {
    /** The current reading, in nanoseconds. */
    long nanos();

    /**
     * The longest time-out that a timer of the kernel or of the JVM may get, to end within {@code nanos} of this clock. Those
     * timers run on a clock that NTP may slow down.
     */
    default long timeoutWithin(long nanos) {
        return ClockSlew.within(nanos);
    }

    /** For how long the calling thread has been ready to run without getting a CPU, in all. It stays 0 where that is unknown. */
    default long cpuWaitNanos() {
        return 0;
    }
}
