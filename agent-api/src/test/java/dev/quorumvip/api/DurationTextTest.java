package dev.quorumvip.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {

    @ParameterizedTest
    @CsvSource({
        "0s, PT0S, 0s",
        "0ms, PT0S, 0s",
        "250ms, PT0.25S, 250ms",
        "1.5ms, PT0.0015S, 1.5ms",
        "0.001ms, PT0.000001S, 0.001ms",
        "2s, PT2S, 2s",
        "1.5s, PT1.5S, 1500ms",
        "90s, PT90S, 90s",
        "60s, PT1M, 1m",
        "1.5m, PT90S, 90s",
        "1m, PT1M, 1m",
        "60m, PT1H, 1h",
        "0.5h, PT30M, 30m",
        "1m30s, PT90S, 90s",
        "1m 30s, PT90S, 90s",
        "500 ms, PT0.5S, 500ms",
        "' 2 Seconds ', PT2S, 2s",
        "5\u00a0min, PT5M, 5m",
        "500MS, PT0.5S, 500ms",
        "010s, PT10S, 10s",
        "2d, PT48H, 48h",
        ".5s, PT0.5S, 500ms",
        "1.s, PT1S, 1s",
        "2h45m0.5s, PT2H45M0.5S, 9900500ms",
        "1us, PT0.000001S, 0.001ms",
        "1\u00b5s, PT0.000001S, 0.001ms",
        "7ns, PT0.000000007S, 0.000007ms",
        "0, PT0S, 0s",
        "-0, PT0S, 0s",
        "+3s, PT3S, 3s",
        "999999999s, PT999999999S, 999999999s",
    })
    void readsAndWrites(String text, Duration duration, String written) {
        assertThat(DurationText.parse(text)).isEqualTo(duration);
        assertThat(DurationText.of(duration)).isEqualTo(written);
        assertThat(DurationText.parse(written)).isEqualTo(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", ".", "ten", "1e3ms", "1,5s", "1s-1s", "1m30", "1 5s", "1w", "--1s"})
    void refusesWhatIsNoDuration(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationText.parse(text))
                .withMessage("'%s' is not a duration: write for example 200ms or 2s", text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"200", "1.5"})
    void asksForTheUnitThatIsMissing(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationText.parse(text))
                .withMessage("'%s' has no unit: write %sms or %ss", text, text, text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1s", "-1m1s"})
    void refusesNegativeDurations(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationText.parse(text))
                .withMessageContaining("is negative");
    }

    @ParameterizedTest
    @ValueSource(strings = {"99999999999999999999s", "999999999m", "999999999h"})
    void refusesWhatCannotBeCounted(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DurationText.parse(text))
                .withMessageContaining("is too long");
    }
}
