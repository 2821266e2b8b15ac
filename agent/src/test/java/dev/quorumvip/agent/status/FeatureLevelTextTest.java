package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.definition.VipDefinition.LaterField;
import dev.quorumvip.api.FeatureLevelStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelTextTest {
    private static final LaterField ADVERTISE = new LaterField("advertise", FeatureLevel.SIXTH);

    @Test
    void blamesALeaderThatDoesNotKnowTheLevel() {
        assertThat(FeatureLevelText.refusal(ADVERTISE, new FeatureLevelStatus(5, 5, List.of(), null)))
                .isEqualTo(
                        "'advertise' needs feature level 6, but the cluster is at level 5."
                                + " The leader runs an older release. Upgrade all members. Then run 'quorumvip finish-upgrade'");
    }

    @Test
    void announcesARiseThatTheLeaderKnowsOf() {
        assertThat(FeatureLevelText.refusal(ADVERTISE, new FeatureLevelStatus(5, 6, List.of(), 86_399_000L)))
                .contains("The level rises in 23 h 59 min")
                .endsWith("run 'quorumvip finish-upgrade'");
    }
}
