package dev.quorumvip.cli.start;

import dev.quorumvip.agent.app.config.UnitSettings;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorumvip list-units}: how bin/quorumvip-units reads the configuration file, so that it need not trust the agent. */
@Command(name = "list-units", hidden = true, description = "Print the stop time and the units of each virtual IP.")
public final class ListUnitsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The agent's configuration file.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        UnitGroup.lines(UnitSettings.of(file)).forEach(out::println);
        out.flush();
        return ExitCode.OK;
    }
}
