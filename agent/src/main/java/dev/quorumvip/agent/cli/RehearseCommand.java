package dev.quorumvip.agent.cli;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/**
 * {@code quorumvip rehearse}: runs the daily commands in one process. The build has the JVM watch it, and write down the classes that
 * they need for the next time.
 */
@Command(name = "rehearse", hidden = true, description = "Run the daily commands.")
final class RehearseCommand implements Callable<Integer> {
    private static final List<String> DAILY = List.of(
            "status",
            "vip list",
            "vip list -o yaml",
            "vip show one",
            "vip set one 192.0.2.1/32",
            "vip patch one --lock-delay 1s",
            "members list",
            "health",
            "events");

    @Option(names = "--http", required = true, paramLabel = "HOST:PORT", description = "the agent's HTTP address")
    private String agent = "";

    @Override
    public Integer call() throws InterruptedException {
        for (String command : DAILY) {
            run(Stream.concat(Stream.of(command.split(" ")), Stream.of("--http", agent))
                    .toArray(String[]::new));
        }
        run("--help");
        return ExitCode.OK;
    }

    private static void run(String... words) throws InterruptedException {
        int exitCode = QuorumVip.runDaily(words);
        if (exitCode != ExitCode.OK) {
            throw new CommandFailedException("'quorumvip " + String.join(" ", words) + "' exited with " + exitCode);
        }
    }
}
