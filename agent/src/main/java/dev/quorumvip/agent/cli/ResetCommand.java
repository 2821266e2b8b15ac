package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.storage.DataDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorumvip reset}. */
@Command(
        name = "reset",
        description = "Make this agent a new node that has to join a cluster again. For a machine that was copied "
                + "from another, has a new address, or was removed from its cluster. Stop the agent first. "
                + "Its former data is kept in the directory's 'former'.")
final class ResetCommand extends PrintingCommand {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            defaultValue = "${env:QUORUMVIP_DATA_DIR}",
            description = "the agent's data directory (env QUORUMVIP_DATA_DIR)")
    private Path dataDir = Path.of("");

    @Override
    void run() {
        DataDirectory.reset(dataDir);
        print("the next agent on " + dataDir + " is a new node: start it with --join and the address of a member");
    }
}
