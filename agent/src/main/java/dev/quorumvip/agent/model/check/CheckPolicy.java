package dev.quorumvip.agent.model.check;

import java.util.List;
import java.util.Optional;

/**
 * Which health checks a node runs.
 *
 * @param node the node's name
 * @param witness whether the node never holds a VIP, and so has no application to check
 */
public record CheckPolicy(String node, AllowedCommands allowed, boolean witness) {
    /** How the reason for a refused check begins. */
    public static final String NOT_ALLOWED = "the command is not allowed on this node";

    /** For a node that may hold VIPs. */
    public CheckPolicy(String node, AllowedCommands allowed) {
        this(node, allowed, false);
    }

    /** The same policy with other allowed commands. */
    public CheckPolicy allowing(AllowedCommands others) {
        return new CheckPolicy(node, others, witness);
    }

    /** Whether the check counts on this node. */
    public boolean appliesTo(HealthCheck check) {
        return !witness
                && (check.timing().nodes().isEmpty() || check.timing().nodes().contains(node));
    }

    /** Why this node does not run a check, which then fails; empty if it does. */
    public Optional<String> refusal(HealthCheck check) {
        return check instanceof ExecCheck exec && !allowed.allows(exec.command())
                ? Optional.of(NOT_ALLOWED + ": add " + AllowedCommands.yaml(Credentials.hiddenInCommand(exec.command()))
                        + Credentials.hint(List.of(exec.command())) + " to "
                        + AllowedCommands.KEY + " in the agent's configuration file, and reload the agent")
                : Optional.empty();
    }
}
