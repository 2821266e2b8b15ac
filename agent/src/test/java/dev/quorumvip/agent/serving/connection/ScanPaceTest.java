package dev.quorumvip.agent.serving.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScanPaceTest {
    private final ScanPace pace = new ScanPace();

    @Test
    void expensiveScansAreRareAndRarerWhileNothingChanges() {
        pace.scanned(1, millis(10), 0);
        assertThat(pace.isDue(2, millis(250))).as("after one expensive scan").isTrue();

        pace.scanned(1, millis(10), 0);
        assertThat(pace.isDue(2, millis(2_400))).isFalse();
        assertThat(pace.isDue(2, millis(2_500))).isTrue();
        assertThat(pace.isDue(1, millis(24_000))).isFalse();
        assertThat(pace.isDue(1, millis(25_000))).isTrue();
    }

    private static long millis(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
