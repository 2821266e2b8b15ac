package dev.quorumvip.agent.linux.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MonotonicRawClockTest {
    private static final long SECOND = 1_000_000_000;

    private long raw = 5 * SECOND;
    private long monotonic = 6 * SECOND;
    private long suspended;

    /** How long the process is paused between the readings of the two clocks. */
    private long pause;

    private final MonotonicRawClock clock = new MonotonicRawClock(() -> raw, this::boot, () -> monotonic);

    private long boot() {
        long now = monotonic + suspended;
        pass(pause);
        pause = 0;
        return now;
    }

    private void pass(long nanos) {
        raw += nanos;
        monotonic += nanos;
    }

    @Test
    void isNotSlewedByNtp() {
        long before = clock.nanos();
        raw += SECOND;
        monotonic += SECOND / 10 * 9;
        assertThat(clock.nanos() - before).isEqualTo(SECOND);
    }

    @Test
    void countsSuspendedTime() {
        long before = clock.nanos();
        suspended += 3 * SECOND;
        assertThat(clock.nanos() - before).isEqualTo(3 * SECOND);
        assertThat(clock.nanos() - before).isEqualTo(3 * SECOND);
    }

    @Test
    void isRightAfterAPauseBetweenTwoReadings() {
        pause = SECOND;
        long before = clock.nanos();
        assertThat(clock.nanos() - before).as("paused in the first reading").isEqualTo(SECOND);
        pause = SECOND;
        assertThat(clock.nanos() - before).as("the time when the call began").isEqualTo(SECOND);
        assertThat(clock.nanos() - before).isEqualTo(2 * SECOND);
        suspended += 3 * SECOND;
        pause = SECOND;
        assertThat(clock.nanos() - before).as("the same after a resume").isEqualTo(5 * SECOND);
        assertThat(clock.nanos() - before).isEqualTo(6 * SECOND);
    }

    @Test
    void theRealClockRunsAndNeverGoesBack() {
        MonotonicRawClock real = new MonotonicRawClock();
        long begun = real.nanos();
        long jvm = System.nanoTime();
        long last = begun;
        while (System.nanoTime() - jvm < 20_000_000) {
            long now = real.nanos();
            assertThat(now).isGreaterThanOrEqualTo(last);
            last = now;
        }
        // NTP may adjust System.nanoTime on this machine.
        assertThat(real.nanos() - begun).isGreaterThan(Duration.ofMillis(17).toNanos());
    }

    @Test
    void readsTheThreadsCurrentWaitForACpuEachTime() throws IOException {
        Path schedstat = Path.of("/proc/thread-self/schedstat");
        assumeTrue(Files.exists(schedstat), "this kernel keeps no scheduler statistics");
        for (int reading = 0; reading < 100; reading++) {
            // Each wake-up adds to the wait.
            LockSupport.parkNanos(1_000);
            long before = Long.parseLong(Files.readString(schedstat).split(" ", -1)[1]);
            assertThat(clock.cpuWaitNanos())
                    .isBetween(
                            before, Long.parseLong(Files.readString(schedstat).split(" ", -1)[1]));
        }
    }

    @Test
    void alwaysShortensKernelTimeoutsBecauseNtpMayStartAtAnyTime() {
        assertThat(clock.timeoutWithin(1_000)).as("just booted").isEqualTo(899);
        pass(Duration.ofDays(1).toNanos());
        assertThat(clock.timeoutWithin(1_000)).as("a day later").isEqualTo(899);
    }
}
