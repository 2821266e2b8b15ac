package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Polls an agent's status. */
final class StatusWait {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private StatusWait() {}

    /** Whether the status comes from an agent or a leader before 0.3.0, which neither tests ports nor moves votes. */
    static boolean isOfOlderRelease(NodeStatus status) {
        FeatureLevelStatus level = status.featureLevel();
        return level == null
                ? !status.members().isEmpty()
                : !new FeatureLevel(level.newest()).covers(FeatureLevel.THIRD);
    }

    /** The first status that meets the condition, or the last one after a minute. */
    static NodeStatus until(AgentClient agent, Predicate<NodeStatus> condition) throws AgentCallException {
        AtomicReference<NodeStatus> last = new AtomicReference<>();
        Answers.await(
                () -> {
                    NodeStatus status = agent.get(Answers.STATUS, NodeStatus.class);
                    last.set(status);
                    return condition.test(status);
                },
                PATIENCE,
                ASK_AGAIN);
        return Objects.requireNonNull(last.get());
    }
}
