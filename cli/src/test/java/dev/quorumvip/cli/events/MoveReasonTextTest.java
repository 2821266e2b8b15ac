package dev.quorumvip.cli.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.TransitionReason;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MoveReasonTextTest {
    @Test
    void thePageInTheBrowserSaysTheSame() throws Exception {
        try (InputStream in =
                MoveReasonTextTest.class.getResourceAsStream("/dev/quorumvip/agent/net/rest/page/words.js")) {
            String words = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Arrays.stream(TransitionReason.values()).map(Enum::name))
                    .allSatisfy(
                            reason -> assertThat(words).contains(reason + ": '" + MoveReasonText.ofMove(reason) + "'"));
        }
    }
}
