package dev.quorumvip.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class RepeatLimitTest {
    private long nanos = Long.MAX_VALUE - 1_000;
    private final RepeatLimit limit = new RepeatLimit(() -> nanos);

    @Test
    void anIdenticalLineIsLoggedOnceAMinuteWithTheNumberOfDroppedOnes() {
        assertThat(admitted(1_000, i -> limit.admit("Binder", "cannot bind", "web")))
                .isEqualTo(5);

        nanos += Duration.ofSeconds(59).toNanos();
        assertThat(limit.admit("Binder", "cannot bind", "web")).isEmpty();
        nanos += Duration.ofSeconds(1).toNanos();
        assertThat(limit.admit("Binder", "cannot bind", "web")).hasValue(996);
        assertThat(limit.admit("Binder", "cannot bind", "web")).isEmpty();
    }

    @Test
    void aFloodHidesNoOtherLine() {
        admitted(1_000, i -> limit.admit("Binder", "cannot bind", "web"));
        assertThat(limit.admit("Binder", "cannot bind", "db")).isPresent();

        admitted(10_000, i -> limit.admit("Binder", "cannot bind", "attempt " + i));
        assertThat(limit.admit("Binder", "cannot remove", "web")).hasValue(0);
    }

    @Test
    void changingValuesOrTextsDoNotEscapeTheLimit() {
        assertThat(admitted(10_000, i -> limit.admit("Binder", "cannot bind", "attempt " + i)))
                .isEqualTo(50);
        assertThat(admitted(10_000, i -> limit.admit("Library", "call " + i + " failed", "")))
                .isEqualTo(200);
    }

    private static int admitted(int lines, IntFunction<OptionalLong> line) {
        int admitted = 0;
        for (int i = 0; i < lines; i++) {
            admitted += line.apply(i).isPresent() ? 1 : 0;
        }
        return admitted;
    }
}
