package dev.quorumvip.cli.vip;

import dev.quorumvip.agent.storage.definition.DefinitionFiles;
import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.text.TextTable;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.VipClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Refuses a change that would leave a served VIP without a node, unless {@code --force} is given. */
final class OutageGuard {
    @Option(
            names = "--force",
            description = "Make the change even if it leaves no node that can hold a virtual IP that is served now.")
    private boolean force;

    /** Checks a new definition in a dry run. If it is wrong in another way, the write that follows says so. */
    void check(AgentClient client, String name, Object wanted, String advice) throws AgentCallException {
        if (force) {
            return;
        }
        ApplyRequest dryRun;
        try {
            dryRun = new ApplyRequest(Map.of(name, DefinitionFiles.complete(wanted)), List.of(), true);
        } catch (IllegalArgumentException invalid) {
            return;
        }
        try {
            List<String> outages = new VipClient(client).apply(dryRun).outages();
            refuse(Objects.requireNonNullElse(outages, List.of()), false, advice);
        } catch (AgentCallException e) {
            refuseUnfinished(client, e, false);
            if (e.status().orElse(0) / 100 != 4) {
                throw e;
            }
        }
    }

    /** @param partly whether earlier requests may have made changes */
    void refuse(List<String> outages, boolean partly, String advice) {
        if (!force && !outages.isEmpty()) {
            throw new CommandFailedException(
                    (partly ? "some changes may have been applied" : "nothing was changed") + "\n  "
                            + outages.stream().map(TextTable::clean).collect(Collectors.joining("\n  "))
                            + "\n" + advice + ", or add --force");
        }
    }

    /** The usual message of a timeout says that the change may take effect, which a dry run cannot. */
    static void refuseUnfinished(AgentClient client, AgentCallException failure, boolean partly) {
        if (failure.unreachable() || failure.hasReason(ProblemReason.TIMEOUT)) {
            throw new CommandFailedException(
                    (partly ? "some changes may have been applied, but" : "nothing was changed, because")
                            + " the agent at " + client
                            + " did not finish checking the changes. Try again, perhaps with a longer --timeout");
        }
    }
}
