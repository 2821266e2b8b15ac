package dev.quorumvip.agent.model.check;

import java.util.List;

/** Hides the parts of a health check that may be credentials: header values, the query of a URL, and a program's arguments. */
public final class Credentials {
    /** No definition may contain it, so that one with hidden parts cannot be applied by mistake. */
    public static final String HIDDEN = "\u2039hidden\u203a";

    private Credentials() {}

    public static String hiddenInPath(String path) {
        int query = path.indexOf('?');
        return query < 0 ? path : path.substring(0, query + 1) + HIDDEN;
    }

    public static List<String> hiddenInCommand(List<String> command) {
        return command.size() < 2 ? command : List.of(command.getFirst(), HIDDEN);
    }

    /** Follows advice that shows commands with hidden arguments. Empty if they have no arguments. */
    public static String hint(List<List<String>> commands) {
        return commands.stream().allMatch(command -> command.size() < 2)
                ? ""
                : " (with the arguments that 'quorumvip vip list -o yaml' shows to an administrator)";
    }
}
