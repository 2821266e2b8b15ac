package dev.quorumvip.cli.connection;

import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code --wait}: follows a change that the cluster has accepted until it is complete. */
public final class WaitOption {
    private static final String USUAL = "2m";
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = USUAL,
            preprocessor = OptionalTime.class,
            description = "Wait until the change is complete, for at most TIME (default: " + USUAL + "). If it is not"
                    + " complete by then, the command says why and exits with 1. The change is not cancelled.")
    private @Nullable Duration limit;

    /** The end of a change. */
    @FunctionalInterface
    public interface Goal {
        /** What is not complete in this status, a sentence each. Empty if the change is complete. */
        List<String> pending(NodeStatus status);

        /** Whether an agent without a quorum can tell from this status that the change is complete. */
        default boolean isFinal(NodeStatus status) {
            return false;
        }
    }

    public boolean isGiven() {
        return limit != null;
    }

    /**
     * Returns the first status that shows the goal. An election or a restart of the agent does not end the wait.
     *
     * @param change its name in an error message, such as {@code the drain of node b}
     * @throws CommandFailedException with what is pending, when the time is up
     */
    public NodeStatus await(AgentClient agent, String change, Goal goal) throws AgentCallException {
        Duration time = Objects.requireNonNull(limit);
        Progress progress = new Progress(agent, goal);
        if (!Polling.await(progress::isComplete, time, ASK_AGAIN)) {
            throw new CommandFailedException(change + " was accepted, but was not seen to complete within "
                    + DurationText.of(time) + "\n  " + String.join("\n  ", progress.pending));
        }
        return Objects.requireNonNull(progress.status);
    }

    private static final class Progress {
        private final AgentClient agent;
        private final Goal goal;
        private @Nullable NodeStatus status;
        private List<String> pending = List.of();

        Progress(AgentClient agent, Goal goal) {
            this.agent = agent;
            this.goal = goal;
        }

        boolean isComplete() throws AgentCallException {
            try {
                status = agent.get(ApiPaths.STATUS, NodeStatus.class);
                pending = pendingIn(status);
            } catch (AgentCallException e) {
                if (e.lasting() || e.kind() == AgentCallException.Kind.INTERRUPTED) {
                    throw e;
                }
                pending = List.of(FailureText.of(e));
            }
            return pending.isEmpty();
        }

        private List<String> pendingIn(NodeStatus now) {
            if (goal.isFinal(now)) {
                return List.of();
            }
            boolean current = now.state() == MembershipState.MEMBER
                    && now.quorum().state() == QuorumState.CONFIRMED
                    && now.members().stream().anyMatch(member -> member.live() != null);
            return current
                    ? goal.pending(now)
                    : List.of("node " + now.node().name() + " has no confirmed view of the cluster. Run 'quorumvip"
                            + " status' on another member");
        }
    }

    /** Keeps {@code --wait b} from taking the node's name as its time. */
    static final class OptionalTime implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface
        public boolean preprocess(Stack<String> args, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (" ".equals(info.get("separator")) && !args.isEmpty() && !isDuration(args.peek())) {
                args.push(USUAL);
            }
            return false;
        }

        private static boolean isDuration(String word) {
            try {
                DurationText.parse(word);
                return true;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }
}
