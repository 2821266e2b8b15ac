package dev.quorumvip.e2e.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgramsTest {
    private static final String WARNS = "echo warning >&2; echo result";

    @Test
    void theResultOfAProgramExcludesItsWarnings() {
        assertThat(Programs.run("sh", "-c", WARNS)).isEqualTo("result\n");
    }

    @Test
    void aFailureReportsBothStreams() {
        assertThatIllegalStateException()
                .isThrownBy(() -> Programs.run("sh", "-c", WARNS + "; exit 3"))
                .withMessageEndingWith("ended with 3: result\nwarning");
    }

    @Test
    void anAttemptKeepsBothStreamsInOrder() {
        Programs.Outcome outcome = Programs.attempt(List.of("sh", "-c", WARNS), Duration.ofMinutes(1));

        assertThat(outcome.output()).isEqualTo("warning\nresult\n");
    }
}
