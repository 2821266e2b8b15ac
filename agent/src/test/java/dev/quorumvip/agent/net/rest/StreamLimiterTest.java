package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class StreamLimiterTest {
    private final StreamLimiter limiter = new StreamLimiter(2);

    @Test
    void acceptsAsManyStreamsAsItHasPlaces() {
        TestStream one = new TestStream();
        assertThat(limiter.enter(one)).isTrue();
        assertThat(limiter.enter(new TestStream())).isTrue();
        assertThat(limiter.enter(new TestStream())).isFalse();
        limiter.leave(one);
        assertThat(limiter.enter(new TestStream())).isTrue();
    }

    @Test
    void pingsOpenStreamsBeforeItTurnsOneAway() {
        TestStream alive = new TestStream();
        TestStream gone = new TestStream() {
            @Override
            public void ping() {
                super.ping();
                if (pings.get() == 2) {
                    limiter.leave(this);
                }
            }
        };
        limiter.enter(alive);
        assertThat(alive.pings).as("while there is room").hasValue(0);
        limiter.enter(gone);

        assertThat(limiter.enter(new TestStream())).isTrue();

        assertThat(alive.pings).hasValue(2);
    }

    @Test
    void turnsAStreamAwayWhenItsThreadIsInterrupted() {
        limiter.enter(new TestStream());
        limiter.enter(new TestStream());
        Thread.currentThread().interrupt();
        assertThat(limiter.enter(new TestStream())).isFalse();
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void closingEndsOpenStreamsAndAcceptsNoMore() {
        TestStream prompt = new TestStream() {
            @Override
            public void end() {
                super.end();
                limiter.leave(this);
            }
        };
        limiter.enter(prompt);
        limiter.close(Duration.ofSeconds(10));
        assertThat(prompt.ends).hasValue(1);
        assertThat(limiter.enter(new TestStream())).isFalse();
    }

    @Test
    void closingDoesNotWaitLongForAStreamThatDoesNotEnd() {
        TestStream stuck = new TestStream();
        limiter.enter(stuck);
        limiter.close(Duration.ofMillis(1));
        TestStream late = new TestStream();
        limiter.enter(late);
        assertThat(stuck.ends).hasValue(1);
        assertThat(late.ends).as("ended as soon as it came").hasValue(1);
    }

    private static class TestStream implements Response.Stream {
        final AtomicInteger pings = new AtomicInteger();
        final AtomicInteger ends = new AtomicInteger();

        @Override
        public void writeTo(Response.Sink sink) {}

        @Override
        public void ping() {
            pings.incrementAndGet();
        }

        @Override
        public void end() {
            ends.incrementAndGet();
        }
    }
}
