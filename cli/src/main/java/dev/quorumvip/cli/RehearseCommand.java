package dev.quorumvip.cli;

import dev.quorumvip.cli.command.CommandFailedException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code quorumvip rehearse}: runs the given daily commands in one process. The build has the JVM record the classes that they
 * need, for the ahead-of-time cache.
 */
@Command(name = "rehearse", hidden = true, description = "Run several frequently used commands in one process.")
final class RehearseCommand implements Runnable {
    @Parameters(arity = "1..*", paramLabel = "COMMAND", description = "such as 'vip list'")
    private List<String> commands = List.of();

    @Option(names = "--http", required = true, paramLabel = "HOST:PORT", description = "the agent's HTTP address")
    private String agent = "";

    @Override
    public void run() {
        for (String command : commands) {
            execute(Stream.concat(Stream.of(command.split(" ")), Stream.of("--http", agent))
                    .toArray(String[]::new));
        }
        execute("--help");
        execute("--version");
    }

    private static void execute(String... words) {
        int exitCode = QuorumVip.execute(words);
        if (exitCode != ExitCode.OK) {
            throw new CommandFailedException("'quorumvip " + String.join(" ", words) + "' exited with " + exitCode);
        }
    }
}
