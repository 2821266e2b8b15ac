package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.node.AgentLifecycle;
import dev.quorumvip.agent.cli.completion.CompletionCommand;
import dev.quorumvip.agent.cli.keepalived.ImportCommand;
import dev.quorumvip.agent.cli.manifest.ManifestCommand;
import dev.quorumvip.agent.elect.ElectLifecycle;
import dev.quorumvip.agent.linux.JnaLibrary;
import dev.quorumvip.agent.linux.process.StopSignals;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.client.AgentCallException;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The root command: {@code quorumvip COMMAND}. Every command takes {@code --help} and {@code --version} from here. */
@Command(
        name = "quorumvip",
        description = "A virtual IP that is on exactly one of a set of Linux machines, and never on two.",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = QuorumVip.VersionLine.class,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatusCommand.class,
            VipCommand.class,
            MembersCommand.class,
            HealthCommand.class,
            NodeCommand.class,
            RebalanceCommand.class,
            EventsCommand.class,
            DoctorCommand.class,
            RecoverCommand.class,
            ResetCommand.class,
            ClearCommand.class,
            ManifestCommand.class,
            ApplyCommand.class,
            RehearseCommand.class,
            ImportCommand.class,
            InitCommand.class,
            JoinCommand.class,
            CompletionCommand.class,
        })
public final class QuorumVip implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Runs the command line and exits with its code. */
    public static void main(String[] args) {
        JnaLibrary.locate();
        CommandLine commandLine = commandLine();
        System.exit(commandLine.execute(ElectCommand.withTwoDashes(commandLine, args)));
    }

    /** The whole command line, ready to execute. */
    public static CommandLine commandLine() {
        return configured(new CommandLine(new QuorumVip())
                .addSubcommand(new CommandLine(new StartCommand(config -> {
                    StopSignals.install();
                    return AgentLifecycle.run(config, LogSetup::halt);
                })))
                .addSubcommand(new CommandLine(new ElectCommand(config -> {
                    StopSignals.install();
                    return ElectLifecycle.run(config, LogSetup::halt);
                }))));
    }

    /** A refusal is one line; only a fault of the program itself shows where it came from. */
    static CommandLine configured(CommandLine commandLine) {
        IExecutionExceptionHandler oneLine = (failure, command, parsed) -> {
            String said = switch (failure) {
                case AgentCallException call -> Answers.failure(call);
                case CommandFailedException failed -> failed.getMessage();
                case IOException refused -> refused.getMessage();
                case StorageException refused -> refused.getMessage();
                default -> throw failure;
            };
            PrintWriter err = command.getErr();
            err.println("error: " + said);
            err.flush();
            return failure instanceof CommandFailedException failed ? failed.exitCode() : CommandLine.ExitCode.SOFTWARE;
        };
        return ScalarConverters.register(commandLine)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(oneLine)
                .setParameterExceptionHandler(new WrongUsage());
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "which command?");
    }

    /** What {@code --version} prints. */
    static final class VersionLine implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"quorumvip " + AgentVersion.withCommit()};
        }
    }
}
