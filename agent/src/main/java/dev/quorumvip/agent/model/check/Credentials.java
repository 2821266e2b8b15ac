package dev.quorumvip.agent.model.check;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Hides the parts of a health check that may be credentials: header values, the query of a URL, and a program's arguments. */
public final class Credentials {
    /** No definition may contain it, so that one with hidden parts cannot be applied by mistake. */
    public static final String HIDDEN = "\u2039hidden\u203a";

    /** Shorter arguments, like the paths of files, are rarely credentials, and an error message is useless without them. */
    private static final int SHORTEST = 7;

    private Credentials() {}

    public static String hiddenInPath(String path) {
        int query = path.indexOf('?');
        return query < 0 ? path : path.substring(0, query + 1) + HIDDEN;
    }

    /** Also hides arguments that were written into the program's path by mistake. */
    public static List<String> hiddenInCommand(List<String> command) {
        if (command.isEmpty()) {
            return command;
        }
        String program = command.getFirst().split("\\s", 2)[0];
        return command.equals(List.of(program)) ? command : List.of(program, HIDDEN);
    }

    /** Hides the arguments that a program repeats in its output, and the values of those like {@code --password=VALUE}. */
    public static String hiddenInOutput(String output, List<String> command) {
        return command.stream()
                .skip(1)
                .flatMap(argument -> Stream.of(argument, argument.substring(argument.indexOf('=') + 1)))
                .filter(value -> value.length() >= SHORTEST && !(value.startsWith("/") && !value.contains("?")))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(output, (text, value) -> text.replace(value, HIDDEN));
    }

    /** Follows advice that shows commands with hidden arguments. Empty if they have no arguments. */
    public static String hint(List<List<String>> commands) {
        return commands.stream().allMatch(command -> hiddenInCommand(command).equals(command))
                ? ""
                : " (with the arguments that 'quorumvip vip list -o yaml' shows to an administrator)";
    }
}
