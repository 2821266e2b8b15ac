package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tries the command line of one release with the agents of another. */
final class CommandLines {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Each command follows a word that its output must contain. */
    private static final List<List<String>> COMMANDS = List.of(
            List.of("\"members\"", "status", "-o", "json"),
            List.of("", "vip", "set", "typed", "10.77.0.70/24", "--priority", "n1=200"),
            List.of("10.77.0.70/24", "vip", "show", "typed"),
            List.of("", "vip", "delete", "typed"),
            List.of("Quorum", "status"),
            List.of("web", "vip", "list"),
            List.of("n1", "members", "list"),
            // Only a voter has events, and a drain can make any voter a spare.
            List.of("", "events"),
            List.of("", "node", "drain", "n4"),
            List.of("", "node", "undrain", "n4"),
            List.of("", "health"),
            List.of("", "vip", "move", "web", "--to", "n2"));

    private CommandLines() {}

    /** Runs all commands inside {@code node}, each with these options; what went wrong. */
    static List<String> tryAll(Release release, Node node, List<String> options) {
        List<String> troubles = new ArrayList<>();
        for (List<String> each : COMMANDS) {
            List<String> command = new ArrayList<>(List.of(release.launcher().toString()));
            command.addAll(each.subList(1, each.size()));
            command.addAll(options);
            Programs.Outcome outcome = node.namespace().attempt(command, LIMIT);
            if (!outcome.succeeded() || !outcome.output().contains(each.getFirst())) {
                troubles.add("'" + String.join(" ", each.subList(1, each.size())) + "' ended with " + outcome.exitCode()
                        + ": " + outcome.output().strip());
            }
        }
        return troubles;
    }
}
