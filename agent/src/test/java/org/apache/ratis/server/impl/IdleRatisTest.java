package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

/** {@code RatisConsensusTest} shows that a peer uses all of this. */
class IdleRatisTest {
    private final AwaitForSignal signal = new IdleRatis.KeptSignal();

    private boolean signalled() throws InterruptedException {
        return signal.await(100, TimeUnit.MILLISECONDS);
    }

    @Test
    void signalsBeforeTheWaitAreKeptAndCountOnce() throws InterruptedException {
        assertThat(signalled()).as("what the former signal may have missed").isTrue();
        signal.signal();
        signal.signal();

        assertThat(signalled()).isTrue();
        assertThat(signalled()).isFalse();
    }
}
