package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.quorumvip.agent.net.rest.Router.Handler;
import dev.quorumvip.api.Accepted;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Problem;
import dev.quorumvip.api.ProblemReason;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class CallLimiterTest {
    private static final Request REQUEST =
            new Request(Map.of(), new byte[0], null, null, new Preconditions(null, null));
    private static final Response OK = Response.json(200, Accepted.OK);

    @Test
    void returnsTheHandlersResponse() throws Exception {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.CHANGE, 1, () -> Duration.ofMinutes(1));
        for (int round = 0; round < 100; round++) {
            awaitPlace(limiter);
        }
    }

    @Test
    void answersARejectedRequestAndPassesOnABug() throws Exception {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.CHANGE, 10, () -> Duration.ofMinutes(1));
        Response rejected = limiter.call(
                request -> {
                    throw new ClusterUnavailableException("none");
                },
                REQUEST,
                Duration.ZERO);
        assertThat(reason(rejected)).isEqualTo(ProblemReason.NO_QUORUM);
        assertThatIllegalStateException()
                .isThrownBy(() -> limiter.call(
                        request -> {
                            throw new IllegalStateException("broken");
                        },
                        REQUEST,
                        Duration.ZERO));
    }

    @Test
    void addsTheClientsExtraTimeAndTellsTheHandler() {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.CHANGE, 1, () -> Duration.ZERO);
        Handler slow = request -> {
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            assertThat(HttpLimits.extraTime()).hasMinutes(1);
            return OK;
        };

        assertThat(limiter.call(slow, REQUEST, Duration.ofMinutes(1))).isSameAs(OK);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"wait=18|15", "respond-async, Wait = 10|7", "wait=1|0", "wait=999999|47", "wait=soon|0", "|0"})
    void readsThePreferredWaitWithinItsLimits(String header, long extraSeconds) {
        assertThat(HttpLimits.extraTime(header)).hasSeconds(extraSeconds);
    }

    @Test
    void aReadThatTimesOutDoesNotSpeakOfAChange() {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.READ, 1, () -> Duration.ofMillis(1));
        Handler endless = request -> {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
            return OK;
        };

        assertThat(limiter.call(endless, REQUEST, Duration.ZERO).body())
                .asString(StandardCharsets.UTF_8)
                .contains("TIMEOUT", "the agent is busy")
                .doesNotContain("change");
    }

    @Test
    void interruptsAfterTheDeadline() throws Exception {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.CHANGE, 10, () -> Duration.ofMillis(50));
        CountDownLatch interrupted = new CountDownLatch(1);
        Handler endless = request -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
            return OK;
        };
        // One that has not begun by the deadline never does.
        do {
            assertThat(reason(limiter.call(endless, REQUEST, Duration.ZERO))).isEqualTo(ProblemReason.TIMEOUT);
        } while (!interrupted.await(1, TimeUnit.SECONDS));
    }

    @Test
    void aHandlerThatIgnoresTheInterruptKeepsItsPlace() throws Exception {
        CallLimiter limiter = new CallLimiter(CallLimiter.Kind.CHANGE, 1, () -> Duration.ofMillis(50));
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Handler stubborn = request -> {
            begun.countDown();
            boolean ended = false;
            while (!ended) {
                try {
                    ended = end.await(1, TimeUnit.HOURS);
                } catch (InterruptedException e) {
                    // It goes on.
                }
            }
            return OK;
        };
        do {
            assertThat(reason(limiter.call(stubborn, REQUEST, Duration.ZERO)))
                    .isIn(ProblemReason.TIMEOUT, ProblemReason.BUSY);
        } while (begun.getCount() > 0);
        assertThat(reason(limiter.call(request -> OK, REQUEST, Duration.ZERO))).isEqualTo(ProblemReason.BUSY);
        end.countDown();
        awaitPlace(limiter);
    }

    /** Calls until there is a place: it becomes free shortly after the response. */
    private static void awaitPlace(CallLimiter limiter) throws Exception {
        Response response = limiter.call(request -> OK, REQUEST, Duration.ZERO);
        while (response.status() != 200) {
            assertThat(reason(response)).isIn(ProblemReason.BUSY, ProblemReason.TIMEOUT);
            Thread.onSpinWait();
            response = limiter.call(request -> OK, REQUEST, Duration.ZERO);
        }
    }

    private static ProblemReason reason(Response response) throws Exception {
        assertThat(response.status()).isEqualTo(503);
        return Json.read(response.body(), Problem.class).reason();
    }
}
