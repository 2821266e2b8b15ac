package dev.quorumvip.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.TransitionReason;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    @Test
    void thePageInTheBrowserSaysTheSame() throws Exception {
        try (InputStream in = ReasonsTest.class.getResourceAsStream("/dev/quorumvip/agent/net/rest/page/words.js")) {
            String words = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Arrays.stream(TransitionReason.values()).map(Enum::name))
                    .allSatisfy(reason -> assertThat(words).contains(reason + ": '" + Reasons.ofMove(reason) + "'"));
        }
    }
}
