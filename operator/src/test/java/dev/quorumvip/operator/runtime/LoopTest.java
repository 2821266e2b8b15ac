package dev.quorumvip.operator.runtime;

import static dev.quorumvip.operator.PatientClient.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoopTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger turns = new AtomicInteger();
    private final Semaphore more = new Semaphore(0);
    private final Loop loop = new Loop("test", nanos::get) {
        @Override
        protected void turn() throws InterruptedException {
            more.acquire();
            if (turns.incrementAndGet() == 3) {
                throw new IllegalStateException("what a test expects");
            }
        }
    };

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void runsUntilItIsClosed() {
        loop.start();
        more.release(2);
        await().atMost(LIMIT).until(() -> turns.get() == 2);
        assertThat(loop.live()).isTrue();
        loop.close();
        assertThat(loop.live()).isFalse();
    }

    @Test
    void isNotLiveAfterAnUnexpectedException() {
        loop.start();
        more.release(3);
        await().atMost(LIMIT).until(() -> !loop.live());
        assertThat(turns).hasValue(3);
    }

    @Test
    void isNotLiveWhenATurnHangs() {
        loop.start();
        nanos.addAndGet(Loop.STUCK.toNanos());
        assertThat(loop.live()).isFalse();
        more.release();
        await().atMost(LIMIT).until(loop::live);
    }

    @Test
    void staysLiveDuringALongTurnThatMakesProgress() {
        loop.start();
        nanos.addAndGet(Loop.STUCK.toNanos() - 1);
        loop.progressed();
        nanos.addAndGet(Loop.STUCK.toNanos() - 1);
        assertThat(loop.live()).isTrue();
        nanos.addAndGet(1);
        assertThat(loop.live()).isFalse();
    }

    @Test
    void closesWithoutBeingStarted() {
        assertThatCode(loop::close).doesNotThrowAnyException();
    }
}
