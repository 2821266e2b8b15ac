package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ServiceSandbox;
import dev.quorumvip.agent.model.check.AllowedCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Whether the agent can run the commands of health checks, and whether its service can see what they and hooks name. */
final class CommandChecks {
    private CommandChecks() {}

    static List<Check> of(ConfigInspection config) {
        List<Check> checks = new ArrayList<>();
        config.hooks()
                .forEach((vip, hook) ->
                        hook.files().forEach(file -> addIfHidden("hook of " + vip, List.of(file.toString()), checks)));
        config.complete().flatMap(AgentConfig::provider).ifPresent(provider -> {
            addIfHidden("provider", provider.command(), checks);
            checks.add(new HookCheck(
                    "provider", "provider", Path.of(provider.command().getFirst()), config.dataDir()));
        });
        config.checkCommands().forEach(command -> addIfHidden("check command", command, checks));
        config.checkCommands().stream()
                .map(command -> Path.of(command.getFirst()))
                .distinct()
                .forEach(program -> checks.add(() -> program(program)));
        return checks;
    }

    private static CheckOutcome program(Path program) {
        return Files.isRegularFile(program) && Files.isExecutable(program)
                ? CheckOutcome.ok("check command", program + " is executable")
                : CheckOutcome.warn(
                        "check command",
                        program + " is missing or not executable",
                        "install the program, or correct '" + AllowedCommands.KEY + "'");
    }

    private static void addIfHidden(String what, List<String> command, List<Check> checks) {
        ServiceSandbox.hiddenPath(command)
                .ifPresent(path -> checks.add(
                        () -> CheckOutcome.warn(what, path + " " + ServiceSandbox.HIDDEN, ServiceSandbox.REMEDY)));
    }
}
