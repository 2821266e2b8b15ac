package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BodyLimiterTest {
    private static final int LARGE = 100_000;

    private final BodyLimiter limiter = new BodyLimiter(2 * LARGE);

    @Test
    void aBodyCountsOnceUntilItsLastReaderHasLeft() {
        byte[] shared = new byte[LARGE];
        assertThat(limiter.enter(shared)).isTrue();
        assertThat(limiter.enter(new byte[LARGE])).isTrue();
        assertThat(limiter.enter(shared)).isTrue();

        limiter.leave(shared);
        assertThat(limiter.enter(new byte[LARGE])).isFalse();
        limiter.leave(shared);
        assertThat(limiter.enter(new byte[LARGE])).isTrue();
    }

    @Test
    void aSingleBodyAndSmallOnesAreNeverRefused() {
        assertThat(limiter.enter(new byte[3 * LARGE])).isTrue();
        assertThat(limiter.enter(new byte[HttpLimits.WRITE_BYTES])).isTrue();
        assertThat(limiter.enter(new byte[HttpLimits.WRITE_BYTES + 1])).isFalse();
    }
}
