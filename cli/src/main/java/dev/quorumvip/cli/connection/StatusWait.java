package dev.quorumvip.cli.connection;

import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Polls an agent's status. */
public final class StatusWait {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private StatusWait() {}

    /** The first status that meets the condition, or the last one after a minute. */
    public static NodeStatus until(AgentClient agent, Predicate<NodeStatus> condition) throws AgentCallException {
        AtomicReference<NodeStatus> last = new AtomicReference<>();
        Polling.await(
                () -> {
                    NodeStatus status = agent.get(ApiPaths.STATUS, NodeStatus.class);
                    last.set(status);
                    return condition.test(status);
                },
                PATIENCE,
                ASK_AGAIN);
        return Objects.requireNonNull(last.get());
    }
}
