package dev.quorumvip.cli.service;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.linux.process.Program.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The service manager of most distributions.
 *
 * @param unit the service
 */
public record Systemd(String unit) implements AgentService.Manager {
    private static final String LAST_LINES = "10";

    /** Longer than systemd itself waits for a stop and a start. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public boolean isRunning() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    @Override
    public void requireControl(boolean agentRuns) throws IOException {
        String state = property("LoadState");
        if (state.equals("not-found") || state.equals("masked")) {
            throw new IOException("nothing was changed, because systemd cannot start the service " + unit + ": it is "
                    + state + ". Install the package, or unmask the service");
        }
        if (agentRuns && property("MainPID").equals("0")) {
            throw new IOException("nothing was changed, because the running agent does not belong to the service "
                    + unit + ". Stop that agent first");
        }
    }

    private String property(String name) throws IOException {
        return run(List.of("systemctl", "show", "--value", "--property", name, unit))
                .text();
    }

    @Override
    public void start() throws IOException {
        systemctl("enable");
        if (!run(List.of("systemctl", "restart", unit)).succeeded()) {
            throw new IOException("the service " + unit + " failed to start:\n"
                    + run(List.of("journalctl", "--unit", unit, "--lines", LAST_LINES, "--no-pager", "--output", "cat"))
                            .text());
        }
    }

    @Override
    public void stop() throws IOException {
        systemctl("stop");
    }

    @Override
    public void disable() throws IOException {
        systemctl("disable");
    }

    private void systemctl(String what) throws IOException {
        Output outcome = run(List.of("systemctl", "--quiet", what, unit));
        if (!outcome.succeeded()) {
            throw new IOException("systemctl " + what + " " + unit + ": " + outcome.text());
        }
    }

    private static Output run(List<String> command) throws IOException {
        return Program.tool(command, TIMEOUT);
    }
}
