package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.cli.doctor.Check;
import dev.quorumvip.agent.cli.doctor.CheckOutcome;
import dev.quorumvip.agent.cli.doctor.CheckOutcome.Level;
import dev.quorumvip.agent.cli.doctor.Checks;
import java.io.PrintWriter;
import java.util.List;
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
                + "variables and file as 'quorumvip start'. If a setting is missing, the command skips the checks "
                + "that need it. Run the command as root, or with the agent's user and capabilities.",
        mixinStandardHelpOptions = true,
        modelTransformer = AgentOptions.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:No check failed.", "1:At least one check failed."})
public final class DoctorCommand implements Callable<Integer> {
    private final AgentConfigLoader loader;
    private final Function<ConfigInspection, List<Check>> checks;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The command of this process and machine. */
    public DoctorCommand() {
        this(AgentConfigLoader.ofThisProcess(), Checks::ofThisMachine);
    }

    DoctorCommand(AgentConfigLoader loader, Function<ConfigInspection, List<Check>> checks) {
        this.loader = loader;
        this.checks = checks;
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        boolean failed = false;
        for (Check check : checks.apply(loader.inspect(AgentOptions.flags(spec)))) {
            CheckOutcome finding = check.run();
            failed |= finding.level() == Level.FAIL;
            out.println(finding);
            out.flush(); // A check may wait for a peer: show what is known already.
        }
        return failed ? ExitCode.SOFTWARE : ExitCode.OK;
    }
}
