package dev.quorumvip.cli.report;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.command.PrintingCommand;
import dev.quorumvip.cli.doctor.Check;
import dev.quorumvip.cli.doctor.Checks;
import dev.quorumvip.cli.doctor.LocalAgent;
import dev.quorumvip.cli.manifest.StaticPodFiles;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.cli.start.AgentOptions;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorumvip bug-report}. */
@Command(
        name = "bug-report",
        description =
                "Write a file for a bug report. It has this machine's status, events, metrics, configuration, log,"
                        + " addresses and routes, and the results of 'quorumvip doctor'. It has no cluster secret, tokens, keys,"
                        + " header values, URL queries, values of variables, or arguments and output of programs. The agent need"
                        + " not run. Run the command as root. If the agent is not the systemd service, give it the same options"
                        + " as 'quorumvip start'.",
        mixinStandardHelpOptions = true,
        modelTransformer = AgentOptions.class,
        sortOptions = false)
public final class BugReportCommand extends PrintingCommand {
    private static final Duration TOOL_TIMEOUT = Duration.ofSeconds(20);
    private static final Path STANDARD_OUTPUT = Path.of("-");

    private final Map<String, String> environment;
    private final Function<ConfigInspection, List<Check>> checks;
    private final BugReport.Tools tools;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "A new file, or - for standard output. Default: quorumvip-report-HOST-TIME.txt")
    private @Nullable Path given;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:QUORUMVIP_HTTP}",
            description = "The agent's HTTP address. Environment variable: QUORUMVIP_HTTP. Default: its bind-http")
    private @Nullable String http;

    public BugReportCommand() {
        this(System.getenv(), Checks::ofThisMachine, command -> Program.tool(command, TOOL_TIMEOUT));
    }

    BugReportCommand(
            Map<String, String> environment, Function<ConfigInspection, List<Check>> checks, BugReport.Tools tools) {
        this.environment = environment;
        this.checks = checks;
        this.tools = tools;
    }

    @Override
    protected void run() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        AgentConfigLoader loader = new AgentConfigLoader(environment, AgentConfigLoader::kernelHostName);
        ConfigFlags flags = flags(loader);
        ConfigInspection config = loader.inspect(flags);
        BugReport report = new BugReport(tools);
        report.addChecks(() -> checks.apply(config));
        report.addConfiguration(flags, environment);
        report.addAgent(config);
        report.addMachine(config.dataDir());

        Path file = given != null
                ? given
                : Path.of("quorumvip-report-" + AgentConfigLoader.nameOfThisMachine() + "-"
                        + now.toString().replaceAll("[-:]", "") + ".txt");
        if (file.equals(STANDARD_OUTPUT)) {
            print(report.text(now));
        } else {
            write(file, report.text(now));
            print("wrote " + file + ". It contains addresses and host names, so read it before you share it");
        }
        if (!report.missing().isEmpty()) {
            printError("not available, for the reasons in the report: " + String.join(", ", report.missing()));
        }
    }

    /** The settings that were given, on top of the files of this machine's static Pod or service. */
    private ConfigFlags flags(AgentConfigLoader loader) {
        ConfigFlags typed = AgentOptions.flags(spec);
        ConfigFlags flags = LocalAgent.ofStaticPod(loader, typed, StaticPodFiles.CONFIG, StaticPodFiles.TLS)
                .orElse(typed);
        Optional<String> file =
                flags.configFile().or(() -> Optional.ofNullable(environment.get(ConfigFlags.CONFIG_ENVIRONMENT)));
        Optional<String> variables = flags.environmentFile();
        AgentService service = AgentService.ofThisMachine();
        if (file.isEmpty() && flags.values().isEmpty() && Files.exists(service.configFile())) {
            ConfigFlags usual = service.files(service.configFile());
            file = usual.configFile();
            variables = variables.or(usual::environmentFile);
        }
        Map<ConfigKey, String> values = new HashMap<>(flags.values());
        if (http != null) {
            values.put(ConfigKey.BIND_HTTP, http);
        }
        return new ConfigFlags(values, file, variables);
    }

    private static void write(Path file, String text) {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, text);
        } catch (FileAlreadyExistsException e) {
            throw new CommandFailedException(file + " exists. Name a new file");
        } catch (IOException e) {
            throw new CommandFailedException(file + " cannot be written: " + FileErrors.cause(e));
        }
    }
}
