package dev.quorumvip.cli.start;

import dev.quorumvip.agent.app.node.ReloadResult;
import dev.quorumvip.agent.linux.process.ReloadSignal;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.Polling;
import dev.quorumvip.client.AgentCallException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorumvip reload}, the {@code ExecReload=} of the systemd unit. */
@Command(
        name = "reload",
        hidden = true,
        description =
                "Send SIGHUP to the agent and wait for the result. 'systemctl reload quorumvip' runs this command.")
public final class ReloadCommand extends PrintingCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    @Option(names = "--pid", paramLabel = "PID", description = "The agent's process ID.")
    private int pid;

    @Override
    protected void run() throws AgentCallException, IOException {
        ReloadResult result = ReloadResult.of(System.getenv())
                .filter(_ -> pid > 0)
                .orElseThrow(() -> CommandFailedException.usage(
                        "run 'systemctl reload quorumvip'. Without systemd, send SIGHUP to the agent"));
        result.forget();
        ReloadSignal.send(pid);
        if (!Polling.await(result::isWritten, PATIENCE, LOOK_AGAIN)) {
            throw new CommandFailedException("the agent has not answered within " + PATIENCE.toSeconds() + " s");
        }
        Optional<String> refusal = result.refusal();
        if (refusal.isPresent()) {
            throw new CommandFailedException(refusal.get());
        }
    }
}
