package dev.quorumvip.agent.model.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransitionTimingTest {
    @Test
    void theClientsOutageIncludesTheDetectionAndSurvivesTheLog() throws Exception {
        TransitionTiming timing = new TransitionTiming(Optional.of(3L), 5, 9, Optional.of(12L));
        assertThat(timing.clientOutageMillis()).isEmpty();
        TransitionTiming detected = timing.withDetection(Optional.of(400L));
        assertThat(detected.clientOutageMillis()).contains(412L);
        assertThat(detected.outageMillis()).isEqualTo(12);
        List<Command> entry = List.of(new Command.RecordTiming("web", new GrantNumber(7), detected));
        assertThat(LogCodec.decodeEntry(LogCodec.encodeEntry(entry))).isEqualTo(entry);
    }

    @Test
    void outageEndsWithTheAnnouncementOrElseWithTheBinding() {
        assertThat(new TransitionTiming(Optional.of(3L), 5, 9, Optional.of(12L)).outageMillis())
                .isEqualTo(12);
        assertThat(new TransitionTiming(Optional.of(3L), 5, 9, Optional.empty()).outageMillis())
                .isEqualTo(9);
    }

    @Test
    void stepsMayFallTogetherButNotComeInAnotherOrder() {
        assertThat(new TransitionTiming(Optional.of(0L), 0, 0, Optional.of(0L)).outageMillis())
                .isZero();
        refused(Optional.of(-1L), 5, 9, Optional.of(12L));
        refused(Optional.of(6L), 5, 9, Optional.of(12L));
        refused(Optional.empty(), -1, 9, Optional.of(12L));
        refused(Optional.empty(), 5, 4, Optional.empty());
        refused(Optional.empty(), 5, 9, Optional.of(8L));
    }

    private static void refused(Optional<Long> closed, long committed, long bound, Optional<Long> announced) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TransitionTiming(closed, committed, bound, announced))
                .withMessageContaining("ms");
    }
}
