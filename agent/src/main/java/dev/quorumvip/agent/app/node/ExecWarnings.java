package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import java.util.ArrayList;
import java.util.List;

/** The warning in {@code status} that checks may run any program. */
final class ExecWarnings {
    private ExecWarnings() {}

    /** One warning with the line that allows what the virtual IPs run on this node today; none if the node has a list. */
    static List<String> of(CheckPolicy policy, List<VipStatus> vips) {
        if (!policy.allowed().any()) {
            return List.of();
        }
        List<List<String>> commands = new ArrayList<>();
        for (VipStatus vip : vips) {
            VipSpec spec = vip.spec();
            boolean hasChecks =
                    spec.healthChecks() != null && !spec.healthChecks().isEmpty();
            if (hasChecks && DefinitionReader.read(Json.tree(spec)) instanceof Reading.Read(var definition)) {
                definition.healthChecks().stream()
                        .filter(check -> check instanceof ExecCheck && policy.appliesTo(check))
                        .forEach(check -> commands.add(((ExecCheck) check).command()));
            }
        }
        return List.of(
                "allow-exec-checks lets anyone who may change a virtual IP run any program on this node: replace it in"
                        + " the agent's file with " + AllowedCommands.line(commands));
    }
}
