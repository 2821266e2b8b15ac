package dev.quorumvip.agent.linux.clock;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.MonotonicClock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The clock for leases: CLOCK_MONOTONIC_RAW of clock_gettime(2), plus the time for which the machine was suspended,
 * which that clock does not count. NTP cannot change its rate. {@code System.nanoTime} and CLOCK_BOOTTIME are adjusted
 * by NTP, by chrony up to a twelfth, so that a lease would not have the same length on two machines.
 *
 * <p>The suspended time is CLOCK_BOOTTIME minus CLOCK_MONOTONIC, which is read second. If the process is paused between
 * the two readings, the difference is too small, but never too large. So the largest difference so far is right.
 */
public final class MonotonicRawClock implements MonotonicClock {
    /** Smaller changes of the difference are ignored. Two readings without a pause are much closer together. */
    private static final long TOLERANCE_NANOS = 10_000;

    /** Stays open, because it is read for each renewal. Empty on a kernel without CONFIG_SCHED_INFO. */
    private static final ThreadLocal<Optional<RandomAccessFile>> SCHEDSTAT = ThreadLocal.withInitial(() -> {
        try {
            return Optional.of(new RandomAccessFile("/proc/thread-self/schedstat", "r"));
        } catch (FileNotFoundException e) {
            return Optional.empty();
        }
    });

    /** Three 64-bit numbers. */
    private static final int SCHEDSTAT_BYTES = 64;

    private final LongSupplier raw;
    private final LongSupplier boot;
    private final LongSupplier monotonic;
    private final AtomicLong suspended = new AtomicLong(Long.MIN_VALUE);

    /** @throws IllegalStateException if the kernel does not have these clocks, before Linux 2.6.39 */
    public MonotonicRawClock() {
        this(() -> read(Libc.CLOCK_MONOTONIC_RAW), () -> read(Libc.CLOCK_BOOTTIME), System::nanoTime);
    }

    MonotonicRawClock(LongSupplier raw, LongSupplier boot, LongSupplier monotonic) {
        this.raw = raw;
        this.boot = boot;
        this.monotonic = monotonic;
    }

    @Override
    public long nanos() {
        long now = raw.getAsLong();
        long known = suspended.get();
        for (long seen = difference(); known == Long.MIN_VALUE || seen - known > TOLERANCE_NANOS; seen = difference()) {
            // The machine was suspended, or a pause made the difference too small before. Measures again to be sure.
            known = suspended.accumulateAndGet(seen, Math::max);
        }
        return now + known;
    }

    private long difference() {
        long later = boot.getAsLong();
        return later - monotonic.getAsLong();
    }

    /** The second of the three numbers in {@code schedstat}. A stopped process does not count as waiting. */
    @Override
    public long cpuWaitNanos() {
        return SCHEDSTAT.get().map(MonotonicRawClock::secondNumber).orElse(0L);
    }

    private static long secondNumber(RandomAccessFile schedstat) {
        byte[] line = new byte[SCHEDSTAT_BYTES];
        try {
            schedstat.seek(0);
            int length = schedstat.read(line);
            return Long.parseLong(new String(line, 0, length, StandardCharsets.US_ASCII).split(" ", -1)[1]);
        } catch (IOException e) {
            return 0;
        }
    }

    private static long read(int clock) {
        long[] timespec = new long[2]; // seconds, nanoseconds
        if (Libc.clock_gettime(clock, timespec) != 0) {
            throw new IllegalStateException("clock_gettime(" + clock + "): " + Errno.describe(Libc.errno()));
        }
        return Duration.ofSeconds(timespec[0], timespec[1]).toNanos();
    }
}
