package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.api.SavedVips;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.text.TextTable;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorumvip reset}. */
@Command(
        name = "reset",
        description =
                "Reset a stopped agent, so that it can join a cluster as a new node. Use the command on a "
                        + "machine that was cloned, has a new address, or was removed from its cluster. The old data"
                        + " is moved to the subdirectory 'former' of the data directory. The VIP definitions are saved to a file for 'quorumvip apply'.")
public final class ResetCommand extends PrintingCommand {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "${env:QUORUMVIP_DATA_DIR}",
            description =
                    "The agent's data directory. Environment variable: QUORUMVIP_DATA_DIR. Default: the one in this machine's configuration")
    private @Nullable Path given;

    private final Supplier<Path> configured;

    public ResetCommand() {
        this(() -> AgentService.ofThisMachine().data());
    }

    public ResetCommand(Supplier<Path> configured) {
        this.configured = configured;
    }

    @Override
    protected void run() {
        Path dataDir = given == null ? configured.get() : given;
        DataDirectory.reset(dataDir, NewestDefinitions::saveAsFormer)
                .map(ResetCommand::describe)
                .ifPresent(this::print);
        print("the data directory " + dataDir
                + " was reset, so the agent starts as a new node. Run 'quorumvip join' "
                + "or 'quorumvip init', or start the agent with --join");
    }

    /** Names the definitions that a machine gives up, and says how to get them back. */
    public static String describe(SavedVips saved) {
        return TextTable.clean("this machine's definitions of " + String.join(", ", saved.vips()) + " are saved in "
                + saved.file() + ". To restore them, run 'quorumvip apply -f " + saved.file() + "'");
    }
}
