package dev.quorumvip.agent.linux.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.clock.MonotonicRawClock.KernelTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelTimeTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "after the boot,            0,       0, 10000, 0x0040, true",
        "the time was set,          0,       0, 10000, 0x2040, true",
        "corrected by timesyncd, 5000, 1310720, 10000, 0x2001, false",
        "timesyncd has no server,   0,       0, 10000, 0x2041, false",
        "chrony knows the rate,     0,  -65536, 10000, 0x2040, false",
        "chrony slews,              0,       0,  9167, 0x2040, false",
    })
    void tellsWhetherAProgramSlewedTheClock(
            String state, long offset, long frequency, long tick, String status, boolean never) {
        long[] timex = new long[KernelTime.LONGS];
        timex[KernelTime.OFFSET] = offset;
        timex[KernelTime.FREQUENCY] = frequency;
        timex[KernelTime.STATUS] = Long.decode(status);
        timex[KernelTime.TICK] = tick;
        assertThat(KernelTime.isNeverSlewed(timex)).isEqualTo(never);
    }
}
