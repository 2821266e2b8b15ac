package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToolTest {
    private static final Duration ENOUGH = Duration.ofMinutes(1);

    @Test
    void returnsTheStatusAndAllLines() throws IOException {
        Program.Output output = Program.tool(List.of("sh", "-c", "seq 100000; echo failed >&2; exit 3"), ENOUGH);

        assertThat(output.status()).hasValue(3);
        assertThat(output.text().lines()).hasSize(100_001).endsWith("100000", "failed");
    }

    @Test
    void namesAToolThatHangsOrIsMissing() {
        assertThatIOException()
                .isThrownBy(() -> Program.tool(List.of("sleep", "600"), Duration.ofMillis(50)))
                .withMessage("sleep 600: it did not end within 50ms");
        assertThatIOException()
                .isThrownBy(() -> Program.tool(List.of("/nonexistent/tool"), ENOUGH))
                .withMessageContainingAll("/nonexistent/tool", "No such file");
    }
}
