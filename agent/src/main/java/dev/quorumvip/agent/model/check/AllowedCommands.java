package dev.quorumvip.agent.model.check;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The commands that health checks may run on this machine. A command must match with all its arguments: whoever could
 * choose those of a shell, or of most other programs, could run anything.
 *
 * @param any whether every command is allowed
 * @param commands each a program with its arguments
 */
public record AllowedCommands(boolean any, List<List<String>> commands) {
    /** The key of the list in the agent's file. */
    public static final String KEY = "allowed-check-commands";

    public static final AllowedCommands NONE = new AllowedCommands(false, List.of());
    public static final AllowedCommands ANY = new AllowedCommands(true, List.of());

    public AllowedCommands {
        commands = List.copyOf(commands);
    }

    public boolean allows(List<String> command) {
        return any || commands.contains(command);
    }

    /** The line of the agent's file that allows exactly these commands. */
    public static String line(Collection<List<String>> commands) {
        return KEY + ": "
                + commands.stream().distinct().map(AllowedCommands::yaml).collect(Collectors.joining(", ", "[", "]"));
    }

    /** A command as an entry of that list. */
    public static String yaml(List<String> command) {
        return command.stream()
                .map(word -> TextNode.valueOf(word).toString())
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
