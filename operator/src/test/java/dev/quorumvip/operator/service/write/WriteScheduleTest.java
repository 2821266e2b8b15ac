package dev.quorumvip.operator.service.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WriteScheduleTest {
    private final AtomicLong now = new AtomicLong();
    private final WriteSchedule attempts = new WriteSchedule(now::get);

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    /** Has the same fail as soon as it may be tried again, this many times. */
    private void failAgainAndAgain(String whose, int times) {
        for (int i = 0; i < times; i++) {
            pass(attempts.pause(whose, "write", "7"));
            attempts.failed(whose, "write", "7");
        }
    }

    @Test
    void triesWhatFailsLaterAndLater() {
        assertThat(attempts.pause("web", "write", "7")).isZero();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(Duration.ofSeconds(1));
        pass(Duration.ofMillis(400));
        assertThat(attempts.pause("web", "write", "7")).isEqualTo(Duration.ofMillis(600));
        pass(Duration.ofMillis(600));
        assertThat(attempts.pause("web", "write", "7")).isZero();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(Duration.ofSeconds(2));
        failAgainAndAgain("web", 9);
        assertThat(attempts.pause("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE_MAX);
    }

    @Test
    void doesNotHaveOneWaitForAnother() {
        failAgainAndAgain("broken", 9);

        assertThat(attempts.pause("web", "write", "7")).isZero();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE);
    }

    @Test
    void triesSomethingElseAtOnce() {
        failAgainAndAgain("web", 9);

        assertThat(attempts.pause("web", "another write", "7")).isZero();
        assertThat(attempts.failed("web", "another write", "7")).isEqualTo(WriteSchedule.PAUSE);
    }

    @Test
    void triesTheSameSoonWhenTheObjectWasChanged() {
        failAgainAndAgain("web", 9);

        assertThat(attempts.pause("web", "write", "8")).isEqualTo(WriteSchedule.PAUSE);
        pass(WriteSchedule.PAUSE);
        assertThat(attempts.pause("web", "write", "8")).isZero();
        assertThat(attempts.failed("web", "write", "8")).isEqualTo(WriteSchedule.PAUSE);
    }

    @Test
    void waitsAMomentWithWhatSomebodyUndoes() {
        failAgainAndAgain("web", 9);
        attempts.succeeded("web", "write");

        assertThat(attempts.pause("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE);
        pass(WriteSchedule.PAUSE);
        assertThat(attempts.pause("web", "write", "7")).isZero();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE);
    }

    @Test
    void forgetsWhatIsNotTriedAgain() {
        failAgainAndAgain("web", 9);
        pass(WriteSchedule.PAUSE_MAX);
        attempts.forgetOld();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE_MAX);

        pass(WriteSchedule.PAUSE_MAX.multipliedBy(3));
        attempts.forgetOld();
        assertThat(attempts.failed("web", "write", "7")).isEqualTo(WriteSchedule.PAUSE);
    }
}
