package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.cli.QuorumVip.VersionLine;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/**
 * The program with one of its commands, the one that is run: to read what the others declare takes longer than an agent needs to
 * answer. {@link QuorumVip} has them all, for help, for completion, and for whoever mistypes.
 */
@Command(
        name = "quorumvip",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = VersionLine.class,
        synopsisSubcommandLabel = "COMMAND")
final class OneCommand {
    private static final Map<String, Supplier<Object>> DAILY = Map.of(
            "status", StatusCommand::new,
            "vip", VipCommand::new,
            "apply", ApplyCommand::new,
            "members", MembersCommand::new,
            "health", HealthCommand::new,
            "node", NodeCommand::new,
            "rebalance", RebalanceCommand::new,
            "events", EventsCommand::new);

    /** Whether these words begin with a daily command. */
    static boolean knows(List<String> words) {
        return !words.isEmpty() && DAILY.containsKey(words.getFirst());
    }

    /** The command line for words that it {@link #knows}. Of a group such as {@code vip}, it has only the named command. */
    static CommandLine of(List<String> words) {
        Object command = Objects.requireNonNull(DAILY.get(words.getFirst())).get();
        CommandLine program = new CommandLine(new OneCommand());
        if (words.size() > 1 && command instanceof PrintingCommand group) {
            List<Method> named = CommandLine.getCommandMethods(group.getClass(), words.get(1));
            if (!named.isEmpty()) {
                return program.addSubcommand(words.getFirst(), group.withOnly(named.getFirst()));
            }
        }
        return program.addSubcommand(command);
    }
}
