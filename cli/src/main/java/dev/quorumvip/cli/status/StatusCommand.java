package dev.quorumvip.cli.status;

import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Severity;
import dev.quorumvip.cli.command.OutputOption;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.connection.ApiPaths;
import dev.quorumvip.cli.connection.ConnectionOptions;
import dev.quorumvip.cli.connection.FailureText;
import dev.quorumvip.cli.connection.ResponseText;
import dev.quorumvip.cli.terminal.Screen;
import dev.quorumvip.cli.terminal.Terminal;
import dev.quorumvip.cli.text.StatusText;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.client.AgentClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorumvip status}. */
@Command(
        name = "status",
        description = "Show the cluster's health, the holder of each virtual IP, and how to fix any problems.")
public final class StatusCommand extends PrintingCommand {
    /** A person sees no more, and the agent has better to do. */
    private static final Duration OFTEN_ENOUGH = Duration.ofMillis(100);

    private final Screen screen;
    private final InstantSource wallClock;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private OutputOption output = new OutputOption();

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            paramLabel = "INTERVAL",
            fallbackValue = "1s",
            description =
                    "Refresh the output until you press Ctrl-C. INTERVAL is a duration such as 200ms or 5s. Default: 1s")
    private @Nullable Duration watch;

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Also show each member's last proof and disk latency, and the version, lease, fence, rebalancing policy, feature level and owners.")
    private boolean verbose;

    @Option(
            names = "--check",
            description =
                    "Print only the overall status and any problems, for a monitoring system. The exit code is 0 for OK, 1"
                            + " for WARNING and 2 for CRITICAL. An agent that does not answer counts as CRITICAL.")
    private boolean check;

    private int exitCode;

    public StatusCommand() {
        this(Screen.terminal(), InstantSource.system());
    }

    public StatusCommand(Screen screen, InstantSource wallClock) {
        this.screen = screen;
        this.wallClock = wallClock;
    }

    @Override
    protected void run() throws AgentCallException, InterruptedException {
        AgentClient client = connection.client();
        Duration interval = watch;
        if (interval != null && interval.compareTo(OFTEN_ENOUGH) < 0) {
            throw wrongUsage("--watch: the interval must be at least " + OFTEN_ENOUGH.toMillis() + "ms");
        }
        if (interval != null && check) {
            throw wrongUsage("--check exits after one answer, so it cannot be used with --watch");
        }
        if (check) {
            check(client);
        } else if (interval != null) {
            watch(client, interval);
        } else {
            print(shown(client));
        }
    }

    @Override
    protected int exitCode() {
        return exitCode;
    }

    private void check(AgentClient client) {
        try {
            byte[] body = client.get(ApiPaths.STATUS);
            NodeStatus status = client.read(body, NodeStatus.class);
            exitCode = Objects.requireNonNull(status.verdict()).severity().checkStatus();
            print(output.json() ? new String(body, StandardCharsets.UTF_8) : text(status));
        } catch (AgentCallException e) {
            exitCode = Severity.CRITICAL.checkStatus();
            String line = "CRITICAL: " + FailureText.of(e);
            if (output.json()) {
                printError(line);
            } else {
                print(line);
            }
        }
    }

    private String text(NodeStatus status) {
        return Terminal.coloured(
                check && !verbose ? StatusText.check(status) : StatusText.of(status, verbose, wallClock.instant()));
    }

    /** An agent that is away is shown as such and asked again: it may be the very restart that one wants to watch. */
    private void watch(AgentClient client, Duration interval) throws InterruptedException {
        do {
            String text;
            try {
                text = shown(client);
            } catch (AgentCallException e) {
                text = "error: " + FailureText.of(e);
            }
            print((output.json() ? "" : screen.clear()) + text);
        } while (screen.nextRound(interval));
    }

    private String shown(AgentClient client) throws AgentCallException {
        return output.json()
                ? ResponseText.json(client, ApiPaths.STATUS)
                : text(client.get(ApiPaths.STATUS, NodeStatus.class));
    }
}
