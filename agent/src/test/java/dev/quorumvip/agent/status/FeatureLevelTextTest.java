package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.definition.VipDefinition.LaterField;
import dev.quorumvip.api.FeatureLevelStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelTextTest {
    private static final LaterField ADVERTISE = new LaterField("advertise", FeatureLevel.THIRD);

    @Test
    void blamesALeaderThatDoesNotKnowTheLevel() {
        assertThat(FeatureLevelText.refusal(ADVERTISE, new FeatureLevelStatus(2, 2, List.of(), null)))
                .isEqualTo("'advertise' needs feature level 3, but the cluster is at level 2."
                        + " The leader runs an older release. Upgrade the leader");
    }

    @Test
    void announcesARiseThatTheLeaderKnowsOf() {
        assertThat(FeatureLevelText.refusal(ADVERTISE, new FeatureLevelStatus(2, 3, List.of(), 1_500L)))
                .endsWith("All members support the new level, so the level rises in 2 s. Try again then");
    }
}
