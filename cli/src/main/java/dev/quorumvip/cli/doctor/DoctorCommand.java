package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.cli.doctor.CheckOutcome.Level;
import dev.quorumvip.cli.manifest.StaticPodFiles;
import dev.quorumvip.cli.start.AgentOptions;
import dev.quorumvip.tls.TlsFiles;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorumvip doctor}: looks for whatever would keep an agent from working on this machine, one line each. */
@Command(
        name = "doctor",
        description = "Check whether an agent can work on this machine. If an agent is running, the command also "
                + "shows the problems that the agent reports. The command reads the same options, environment "
                + "variables and file as 'quorumvip start', or else the files of a control plane's static Pod. If a setting is missing, the command skips the checks "
                + "that need it. Run the command as root, or with the agent's user and capabilities.",
        mixinStandardHelpOptions = true,
        modelTransformer = AgentOptions.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:No check failed.", "1:At least one check failed."})
public final class DoctorCommand implements Callable<Integer> {
    private final AgentConfigLoader loader;
    private final Function<ConfigInspection, List<Check>> checks;
    private final Path podConfig;
    private final TlsFiles podTls;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The command of this process and machine. */
    public DoctorCommand() {
        this(AgentConfigLoader.ofThisProcess(), Checks::ofThisMachine);
    }

    public DoctorCommand(AgentConfigLoader loader, Function<ConfigInspection, List<Check>> checks) {
        this(loader, checks, StaticPodFiles.CONFIG, StaticPodFiles.TLS);
    }

    public DoctorCommand(
            AgentConfigLoader loader, Function<ConfigInspection, List<Check>> checks, Path podConfig, TlsFiles podTls) {
        this.podConfig = podConfig;
        this.podTls = podTls;
        this.loader = loader;
        this.checks = checks;
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        boolean failed = false;
        for (Check check : checks.apply(configuration(out))) {
            CheckOutcome finding = check.run();
            failed |= finding.level() == Level.FAIL;
            out.println(finding);
            out.flush(); // A check may wait for a peer: show what is known already.
        }
        return failed ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    /** The static Pod's configuration, unless the user or the machine has another one. */
    private ConfigInspection configuration(PrintWriter out) {
        ConfigFlags given = AgentOptions.flags(spec);
        Optional<ConfigFlags> ofPod = LocalAgent.ofStaticPod(loader, given, podConfig, podTls);
        if (ofPod.isPresent()) {
            out.println(new CheckOutcome(Level.OK, "installation", "a static Pod, configured by " + podConfig, ""));
        }
        return loader.inspect(ofPod.orElse(given));
    }
}
