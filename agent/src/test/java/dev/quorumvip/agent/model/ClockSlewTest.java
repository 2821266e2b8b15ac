package dev.quorumvip.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClockSlewTest {
    /** {@code ntp_validate_timex()} takes a tick of 9,000 to 11,000 microseconds instead of 10,000. */
    private static final double SLOWEST = 0.9;

    private static final double FASTEST = 1.1;

    @Test
    void aTimeoutIsOverInTimeOnTheSlowestClockThatTheKernelAllows() {
        for (long nanos : new long[] {1, 999, 100_000_000, 500_000_000, 30_000_000_000L}) {
            assertThat(ClockSlew.within(nanos) / SLOWEST).isLessThanOrEqualTo((double) nanos);
            assertThat(ClockSlew.within(nanos) * FASTEST).isLessThanOrEqualTo((double) nanos);
        }
        assertThat(ClockSlew.within(500_000_000)).isEqualTo(449_500_000);
    }

    @Test
    void knowsWhenATimerOfTheKernelIsOverAtTheLatest() {
        assertThat(ClockSlew.latest(Duration.ofSeconds(9)))
                .isBetween(Duration.ofSeconds(10), Duration.ofMillis(10_012));
    }

    @Test
    void whoeverKnowsNothingOfTheMachinesClockExpectsTheWorst() {
        MonotonicClock clock = () -> 0;
        assertThat(clock.timeoutWithin(1_000)).isEqualTo(899);
    }
}
