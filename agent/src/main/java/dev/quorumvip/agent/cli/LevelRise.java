package dev.quorumvip.agent.cli;

import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.time.Duration;

/**
 * Waits for a feature level that is about to rise. A new cluster refuses newer fields for its first two seconds, and a
 * script that has just founded it should not fail for that.
 */
final class LevelRise {
    private static final Duration ASK_AGAIN = Duration.ofMillis(100);

    private LevelRise() {}

    /** Makes a change. If it needs a level that rises within the client's timeout, this waits and tries once more. */
    static <T> T call(AgentClient agent, VipClient.Attempt<T> change) throws AgentCallException {
        try {
            return change.run();
        } catch (AgentCallException refused) {
            if (!refused.hasReason(ProblemReason.FEATURE_LEVEL)) {
                throw refused;
            }
        }
        Answers.await(() -> !risesSoon(agent), agent.timeout(), ASK_AGAIN);
        return change.run();
    }

    private static boolean risesSoon(AgentClient agent) throws AgentCallException {
        FeatureLevelStatus level = agent.get(Answers.STATUS, NodeStatus.class).featureLevel();
        Long millis = level == null ? null : level.risesInMillis();
        return millis != null && millis <= agent.timeout().toMillis();
    }
}
