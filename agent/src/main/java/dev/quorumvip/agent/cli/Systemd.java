package dev.quorumvip.agent.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The service manager of most distributions.
 *
 * @param unit the service
 */
record Systemd(String unit) implements AgentService.Manager {
    private static final String LAST_LINES = "10";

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
                .output();
    }

    @Override
    public void start() throws IOException {
        systemctl("enable");
        if (run(List.of("systemctl", "restart", unit)).exitCode() != 0) {
            throw new IOException("the service " + unit + " failed to start:\n"
                    + run(List.of("journalctl", "--unit", unit, "--lines", LAST_LINES, "--no-pager", "--output", "cat"))
                            .output());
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
        Outcome outcome = run(List.of("systemctl", "--quiet", what, unit));
        if (outcome.exitCode() != 0) {
            throw new IOException("systemctl " + what + " " + unit + ": " + outcome.output());
        }
    }

    private record Outcome(int exitCode, String output) {}

    private static Outcome run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            return new Outcome(process.waitFor(), output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
