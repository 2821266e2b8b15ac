package dev.quorumvip.e2e.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessorTimesTest {
    @Test
    void tellsTheSharesOfIdleAndStolenTimeAndCountsGuestsOnce() {
        ProcessorTimes before = ProcessorTimes.parse("cpu  100 0 100 1000 0 0 0 10 50 0");
        ProcessorTimes after = ProcessorTimes.parse("cpu  130 5 110 1100 3 1 1 60 80 0");

        assertThat(after.idleSince(before)).isEqualTo(0.5);
        assertThat(after.stolenSince(before)).isEqualTo(0.25);
        assertThat(after.idleSince(after)).isZero();
    }
}
