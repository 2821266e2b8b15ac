package dev.quorumvip.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

    @Test
    void doublesUpToTheLongestPause() {
        assertThat(Stream.iterate(Duration.ZERO, backoff::after).limit(6).map(Duration::toSeconds))
                .containsExactly(0L, 1L, 2L, 4L, 5L, 5L);
    }

    @Test
    void takesAnyNumberOfDoublings() {
        assertThat(Stream.of(-1, 0, 2, 64, Integer.MAX_VALUE)
                        .map(backoff::doubled)
                        .map(Duration::toSeconds))
                .containsExactly(1L, 1L, 4L, 5L, 5L);
    }
}
