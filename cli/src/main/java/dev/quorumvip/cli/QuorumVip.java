package dev.quorumvip.cli;

import dev.quorumvip.agent.app.node.AgentLifecycle;
import dev.quorumvip.agent.linux.JnaLibrary;
import dev.quorumvip.agent.linux.process.CommandPriority;
import dev.quorumvip.agent.linux.process.StopSignals;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.connection.CallOptions;
import dev.quorumvip.cli.connection.FailureText;
import dev.quorumvip.cli.logging.LogSetup;
import dev.quorumvip.cli.start.ElectCommand;
import dev.quorumvip.cli.start.StartCommand;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.elect.ElectLifecycle;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Help;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The root command: {@code quorumvip COMMAND}. Every command inherits {@code --help} and {@code --version} from it. */
@Command(
        name = "quorumvip",
        description = "Keep a virtual IP (VIP) on exactly one of several Linux machines, and never on two.",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = QuorumVip.VersionLine.class,
        synopsisSubcommandLabel = "COMMAND")
public final class QuorumVip implements Runnable {
    private static final List<Class<?>> COMMANDS = CommandGroup.ALL.stream()
            .flatMap(group -> group.commands().stream())
            .toList();

    private static final Set<String> HELP_AND_VERSION = Set.of("--help", "-h", "--version", "-V");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Runs the command line and exits with its code. */
    public static void main(String[] args) {
        JnaLibrary.locate();
        CommandPriority.yieldToAgent(args);
        System.exit(execute(args));
    }

    /** Runs the command line, and returns its exit code. */
    static int execute(String... args) {
        Preload.start(List.of(args));
        CommandLine commandLine = commandLine(args);
        return commandLine.execute(ElectCommand.withTwoDashes(commandLine, args));
    }

    /**
     * Builds the command line model for these arguments, or the full model if there are none. Only the named command is added,
     * because picocli takes a third of a second to read the options of all commands.
     */
    public static CommandLine commandLine(String... args) {
        // Otherwise picocli searches all jars for Groovy, and loads converters that no option uses.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        CommandLine program = new CommandLine(new QuorumVip());
        if (args.length == 1 && HELP_AND_VERSION.contains(args[0])) {
            // The synopsis mentions commands only if there is one. CommandGroup lists them without picocli's model.
            program.addSubcommand("placeholder", CommandSpec.create());
        } else {
            // Completion describes all commands.
            List<String> words = args.length > 0 && args[0].equals("completion") ? List.of() : List.of(args);
            for (Class<?> type : namedOrAll(COMMANDS, words, 0)) {
                program.addSubcommand(subcommand(type, words));
            }
        }
        CommandGroup.listIn(program);
        return configured(program);
    }

    /** Builds a subcommand. If it disables {@code addMethodSubcommands}, only the method named by the second word is added. */
    private static CommandLine subcommand(Class<?> type, List<String> words) {
        CommandLine command = new CommandLine(command(type));
        if (!type.getAnnotation(Command.class).addMethodSubcommands()) {
            for (Method method : namedOrAll(CommandLine.getCommandMethods(type, null), words, 1)) {
                command.addSubcommand(new CommandLine(method));
            }
        }
        return command;
    }

    private static <T extends AnnotatedElement> List<T> namedOrAll(List<T> commands, List<String> words, int position) {
        for (T command : commands) {
            if (position < words.size()
                    && command.getAnnotation(Command.class).name().equals(words.get(position))) {
                return List.of(command);
            }
        }
        return commands;
    }

    /** An instance, or the class if picocli can create one. */
    private static Object command(Class<?> type) {
        if (type == StartCommand.class) {
            return new StartCommand((config, source) -> {
                StopSignals.install();
                return AgentLifecycle.run(config, source, LogSetup::halt);
            });
        }
        if (type == ElectCommand.class) {
            return new ElectCommand(config -> {
                StopSignals.install();
                return ElectLifecycle.run(config, LogSetup::halt);
            });
        }
        return type;
    }

    /** Adds the converters and the error handlers. */
    public static CommandLine configured(CommandLine commandLine) {
        return Converters.register(commandLine)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(QuorumVip::runAndClose)
                .setExecutionExceptionHandler((failure, command, _) -> reportFailure(failure, command.getErr()))
                .setParameterExceptionHandler((wrong, _) -> reportWrongUsage(wrong));
    }

    private static int runAndClose(ParseResult parsed) {
        try {
            return new RunLast().execute(parsed);
        } finally {
            parsed.asCommandLineList().forEach(command -> CallOptions.closeClients(command.getCommandSpec()));
        }
    }

    /** Prints an expected failure as one line. Rethrows any other exception, so that a bug shows its stack trace. */
    private static int reportFailure(Exception failure, PrintWriter err) throws Exception {
        String message = switch (failure) {
            case AgentCallException call -> FailureText.of(call);
            case CommandFailedException _, IOException _, StorageException _ -> failure.getMessage();
            default -> throw failure;
        };
        err.println("error: " + message);
        err.flush();
        return failure instanceof CommandFailedException failed ? failed.exitCode() : ExitCode.SOFTWARE;
    }

    /** Prints a short synopsis, and the error last. */
    private static int reportWrongUsage(ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        PrintWriter err = command.getErr();
        command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        err.print("Usage: " + new Help(command.getCommandSpec()).synopsis("Usage: ".length()));
        err.println("Run '" + name + " --help' for details.");
        UnmatchedArgumentException.printSuggestions(wrong, err);
        err.println("error: " + wrong.getMessage());
        err.flush();
        return ExitCode.USAGE;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command");
    }

    /** Provides the output of {@code --version}. */
    static final class VersionLine implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"quorumvip " + AgentVersion.withCommit()};
        }
    }
}
