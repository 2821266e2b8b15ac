package dev.quorumvip.operator.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AgentCallsTest {
    @Test
    void anUnexpectedExceptionIsAFailedCall() throws Exception {
        CompletableFuture<String> failure = new CompletableFuture<>();

        AgentCalls.start(
                "agent-read",
                () -> {
                    throw new IllegalStateException("a bug");
                },
                failure::complete);

        assertThat(failure.get(1, TimeUnit.MINUTES)).isEqualTo("the operator had an internal error");
    }
}
