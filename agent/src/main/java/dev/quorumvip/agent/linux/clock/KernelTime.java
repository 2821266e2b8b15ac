package dev.quorumvip.agent.linux.clock;

import dev.quorumvip.agent.linux.Libc;

/** Reads the state of the kernel's clock with adjtimex(2). Needs no privilege, because it changes nothing. */
final class KernelTime {
    /** {@code struct timex} of {@code linux/timex.h} has 208 bytes. */
    static final int LONGS = 26;

    static final int OFFSET = 1;
    static final int FREQUENCY = 2;
    static final int STATUS = 5;
    static final int TICK = 11;

    /** The microseconds between two ticks, unless somebody changes them: {@code TICK_USEC} for 100 ticks a second. */
    private static final long DEFAULT_TICK = 10_000;

    /** Not synchronized. After the boot, this is the only flag. */
    private static final int STA_UNSYNC = 0x40;

    /** Set by programs that give the time in nanoseconds, such as guest agents of hypervisors. It changes no speed. */
    private static final int STA_NANO = 0x2000;

    private KernelTime() {}

    /** Whether no program has slewed the clock since the machine booted. One may have set the time. */
    static boolean isNeverSlewed() {
        long[] timex = new long[LONGS];
        return Libc.adjtimex(timex) >= 0 && isNeverSlewed(timex);
    }

    static boolean isNeverSlewed(long[] timex) {
        // An int with padding. Depending on the processor's byte order, it is the lower or the upper half.
        long status = timex[STATUS] | timex[STATUS] >>> Integer.SIZE;
        return timex[OFFSET] == 0
                && timex[FREQUENCY] == 0
                && timex[TICK] == DEFAULT_TICK
                && (status & ~STA_NANO) == STA_UNSYNC;
    }
}
