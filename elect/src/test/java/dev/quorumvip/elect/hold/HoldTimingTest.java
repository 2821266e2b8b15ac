package dev.quorumvip.elect.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HoldTimingTest {
    private static final Duration TTL = Duration.ofSeconds(10);

    @ParameterizedTest
    @ValueSource(longs = {1_000, 1_001, 1_500, 5_000, 15_000, 60_000})
    void endsBeforeTheLockDelayByEveryClock(long lockDelayMillis) {
        Duration lockDelay = Duration.ofMillis(lockDelayMillis);
        HoldTiming timing = HoldTiming.byKernelFence(lockDelay, Duration.ofMinutes(10));
        Duration stretched = Duration.ofNanos(
                ClockRate.stretch(timing.lease().leaseDuration().toNanos()));
        assertThat(stretched.multipliedBy(11).dividedBy(10))
                .as("by a Consul server whose clock NTP speeds up")
                .isLessThanOrEqualTo(lockDelay);
        assertThat(timing.plan().promise()).isEqualTo(timing.lease().leaseDuration());
    }

    @Test
    void usesAllOfTheSafeTime() {
        assertThat(HoldTiming.byKernelFence(Duration.ofSeconds(1), TTL).lease().leaseDuration())
                .isEqualTo(Duration.ofMillis(898));
        assertThat(HoldTiming.byKernelFence(Duration.ofSeconds(60), TTL).lease().leaseDuration())
                .as("not more than the TTL")
                .isEqualTo(Duration.ofMillis(8_981));
    }

    @Test
    void allowsForTheKernelsDelayWithoutAFence() {
        HoldTiming timing =
                HoldTiming.byAddressLifetime(Duration.ofSeconds(5), TTL).orElseThrow();
        assertThat(timing.plan().promise()).isLessThanOrEqualTo(Duration.ofMillis(4_490));
        assertThat(timing.lease().leaseDuration()).isGreaterThanOrEqualTo(Duration.ofMillis(1_900));
    }

    @Test
    void refusesALockDelayThatIsTooShortForThat() {
        assertThat(HoldTiming.byAddressLifetime(Duration.ofSeconds(2), TTL)).isEqualTo(Optional.empty());
        assertThat(HoldTiming.byAddressLifetime(Duration.ofSeconds(3), TTL)).isPresent();
    }
}
