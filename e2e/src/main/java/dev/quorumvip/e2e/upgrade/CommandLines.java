package dev.quorumvip.e2e.upgrade;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command line that is to speak with agents of any release.
 *
 * @param name for people
 * @param program what a command begins with
 * @param commands each after a word of its answer
 */
record CommandLines(String name, List<String> program, List<List<String>> commands) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** One for each kind of answer that the Java client reads. */
    private static final List<List<String>> FEW = List.of(
            List.of("\"members\"", "status", "-o", "json"),
            List.of("", "vip", "set", "typed", "10.77.0.70/24", "--priority", "n1=200"),
            List.of("10.77.0.70/24", "vip", "show", "typed"),
            List.of("", "vip", "delete", "typed"));

    /** What a person types. */
    private static final List<List<String>> MANY = List.of(
            List.of("Quorum", "status"),
            List.of("web", "vip", "list"),
            List.of("n1", "members", "list"),
            // Only a voter has events, and a drain can make any voter a spare.
            List.of("", "events"),
            List.of("", "node", "drain", "n4"),
            List.of("", "node", "undrain", "n4"),
            List.of("", "health"),
            List.of("", "vip", "move", "web", "--to", "n2"));

    /** The release's own. */
    static CommandLines of(Release release) {
        return new CommandLines(
                "the command line of " + release,
                List.of(release.launcher().toString()),
                Stream.concat(FEW.stream(), MANY.stream()).toList());
    }

    /** A program that was compiled against the Java client of one release, and runs with that of another. */
    static CommandLines of(Release compiled, Release client) {
        Path java = Path.of(System.getProperty("java.home"), "bin/java");
        String classPath = client.clientJar() + ":" + compiled.classPath();
        return new CommandLines(
                "the program of " + compiled + " with the Java client of " + client,
                List.of(
                        java.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        "dev.quorumvip.agent.cli.QuorumVip"),
                FEW);
    }

    /** Runs all commands inside {@code node}, each with these options; what went wrong. */
    List<String> tryAll(Node node, List<String> options) {
        List<String> troubles = new ArrayList<>();
        for (List<String> each : commands) {
            List<String> command = new ArrayList<>(program);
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
