package dev.quorumvip.agent.net.control;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Command.ExpectLabels;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.VipStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The preconditions of a REST request. The state machine checks them atomically with the change. */
record WriteConditions(List<ExpectVip> vips, Optional<ExpectLabels> labels) {
    static WriteConditions of(List<ExpectVip> vips) {
        return new WriteConditions(vips, Optional.empty());
    }

    boolean isEmpty() {
        return vips.isEmpty() && labels.isEmpty();
    }

    /** Wraps a change in a transaction that applies only if the conditions are met. */
    Command.Transaction guard(Command change) {
        List<Command> commands = new ArrayList<>(vips);
        labels.ifPresent(commands::add);
        commands.addAll(change instanceof Command.Transaction all ? all.commands() : List.of(change));
        return new Command.Transaction(commands);
    }

    /** Checks the conditions on VIPs without the log, for a dry run. */
    boolean areMetBy(List<VipStatus> present) {
        Map<String, Long> revisions = present.stream()
                .filter(vip -> !vip.beingDeleted())
                .collect(Collectors.toMap(VipStatus::name, VipStatus::revision));
        return vips.stream().allMatch(expected -> expected.isMetBy(Optional.ofNullable(revisions.get(expected.vip()))));
    }

    ConflictException notMet() {
        String why;
        if (labels.isPresent()) {
            why = "the member's labels have changed since they were read";
        } else if (vips.size() > 1) {
            why = "one of the virtual IPs was created, changed or deleted since it was read";
        } else {
            why = "virtual IP '" + vips.getFirst().vip()
                    + (vips.getFirst().exists() ? "' was changed or deleted since it was read" : "' exists already");
        }
        return new ConflictException(
                labels.isPresent() ? "ifLabels" : "revision",
                ProblemReason.PRECONDITION_FAILED,
                why + ", so the request was not applied. Read the current state and try again");
    }
}
