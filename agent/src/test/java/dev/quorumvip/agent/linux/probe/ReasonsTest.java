package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReasonsTest {
    @ParameterizedTest
    @ValueSource(strings = {"Connection refused", "Connection refused (connect failed)"})
    void aRefusalReadsTheSameWithEveryJava(String message) {
        assertThat(Reasons.of(new ConnectException(message))).isEqualTo("connection refused");
    }
}
