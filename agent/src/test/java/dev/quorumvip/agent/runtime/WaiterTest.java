package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaiterTest {
    @Test
    void aQueryWaitsAsMuchLongerAsItsClient() {
        CompletableFuture<Duration> tellsItsLimit = new CompletableFuture<>() {
            @Override
            public Duration get(long timeout, TimeUnit unit) {
                return Duration.of(timeout, unit.toChronoUnit());
            }
        };

        assertThat(Waiter.BLOCKING.orElse(tellsItsLimit, () -> Duration.ZERO)).isEqualTo(Waiter.PATIENCE);
        assertThat(Waiter.blocking(() -> Duration.ofSeconds(17)).orElse(tellsItsLimit, () -> Duration.ZERO))
                .isEqualTo(Waiter.PATIENCE.plusSeconds(17));
    }
}
