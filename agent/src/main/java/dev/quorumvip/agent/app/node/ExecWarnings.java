package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.util.Collection;
import java.util.List;

/** The warning in {@code status} that checks may run any program. */
final class ExecWarnings {
    private ExecWarnings() {}

    /** One warning with the line that allows what the virtual IPs run on this node today; none if the node has a list. */
    static List<Finding> of(CheckPolicy policy, Collection<VipDefinition> vips) {
        if (!policy.allowed().any()) {
            return List.of();
        }
        List<List<String>> commands = vips.stream()
                .flatMap(vip -> vip.healthChecks().stream())
                .filter(check -> check instanceof ExecCheck && policy.appliesTo(check))
                .map(check -> ((ExecCheck) check).command())
                .toList();
        return List.of(Finding.of(
                Severity.WARNING,
                "ANY_PROGRAM_ALLOWED",
                "allow-exec-checks lets anyone who may change a virtual IP run any program on this node",
                "replace it in the agent's file with " + AllowedCommands.line(commands)));
    }
}
