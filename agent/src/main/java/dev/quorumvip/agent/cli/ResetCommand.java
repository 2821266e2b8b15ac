package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.storage.DataDirectory;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorumvip reset}. */
@Command(
        name = "reset",
        description =
                "Reset a stopped agent. It becomes a new node and must join a cluster. Use it for a machine that was "
                        + "copied, has a new address, or was removed from its cluster. The old data is kept in 'former' in "
                        + "the data directory.")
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
        print("the next agent on " + dataDir
                + " is a new node: run 'quorumvip join' or 'init', or start it with --join");
    }
}
