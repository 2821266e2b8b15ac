package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeErrorsTest {
    @ParameterizedTest
    @ValueSource(strings = {"Connection refused", "Connection refused (connect failed)"})
    void aRefusalReadsTheSameWithEveryJava(String message) {
        assertThat(ProbeErrors.of(new ConnectException(message))).isEqualTo("connection refused");
    }
}
