package dev.quorumvip.cli.members;

import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.client.AgentCallException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorumvip finish-upgrade}. */
@Command(
        name = "finish-upgrade",
        description = {
            "End the downgrade window now, and enable new features.",
            "All members must be running the new release. Afterwards, you cannot go back to the previous release."
        })
public final class FinishUpgradeCommand extends PrintingCommand {
    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    protected void run() throws AgentCallException {
        connection.client().post("/v1/finish-upgrade");
        print("the upgrade is finished: new features are enabled, and a downgrade is no longer possible");
    }
}
