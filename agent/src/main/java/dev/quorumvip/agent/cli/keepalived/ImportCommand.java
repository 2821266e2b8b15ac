package dev.quorumvip.agent.cli.keepalived;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.cli.manifest.ManifestFile;
import dev.quorumvip.agent.model.cluster.NodeName;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorumvip import}. */
@Command(
        name = "import",
        sortOptions = false,
        description =
                "Say what a keepalived.conf says in files of quorumvip: the virtual IPs for 'quorumvip apply', and"
                        + " for each machine what goes into its agent's configuration. Comments name everything that has no"
                        + " counterpart, with its line. Changes nothing on this machine.")
public final class ImportCommand implements Callable<Integer> {
    /** With fewer, the loss of one leaves no majority. */
    private static final int FEWEST_VOTERS = 3;

    @Parameters(
            paramLabel = "[NAME=]FILE",
            arity = "1..*",
            description =
                    "keepalived.conf of a machine, and the machine's name; of each machine one. Without a name it is"
                            + " this machine's.")
    private List<String> files = List.of();

    @Option(
            names = "--output-dir",
            paramLabel = "DIR",
            description = "write the files there instead of printing them: vips.yaml, and one for each machine")
    private @Nullable Path outputDir;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        try {
            ManifestFile.put(
                    translate(named()), outputDir, "---\n", spec.commandLine().getOut());
            return ExitCode.OK;
        } catch (IOException e) {
            PrintWriter err = spec.commandLine().getErr();
            err.println("error: " + e.getMessage());
            err.flush();
            return ExitCode.SOFTWARE;
        }
    }

    private Map<String, Path> named() {
        Map<String, Path> named = new LinkedHashMap<>();
        for (String given : files) {
            int equals = given.indexOf('=');
            boolean hasName = equals > 0 && NodeName.isOne(given.substring(0, equals));
            String name = hasName ? given.substring(0, equals) : AgentConfigLoader.nameOfThisMachine();
            if (named.put(name, Path.of(hasName ? given.substring(equals + 1) : given)) != null) {
                throw new ParameterException(
                        spec.commandLine(),
                        "two files are of " + name + ": give each machine's name, as in a=" + given);
            }
        }
        return named;
    }

    private static List<ManifestFile> translate(Map<String, Path> files) throws IOException {
        Notes notes = new Notes();
        Map<String, List<MachineVip>> machines = new LinkedHashMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            machines.put(file.getKey(), MachineReader.read(file.getKey(), file.getValue(), notes));
        }
        Translation translation = new Translation(machines, notes);
        String definitions = translation.definitions();
        String voters = files.size() < FEWEST_VOTERS
                ? "# Give the cluster three machines: of two, the one that is left cannot know that the other is dead. The third"
                        + " may only vote: 'quorumvip join --witness'.\n"
                : "";
        List<ManifestFile> made = new ArrayList<>();
        made.add(new ManifestFile(
                "vips.yaml", "for 'quorumvip apply -f vips.yaml'", voters + notes.text() + definitions));
        for (String machine : files.keySet()) {
            String settings = translation.settings(machine);
            if (!settings.isEmpty()) {
                made.add(new ManifestFile(
                        machine + ".yaml",
                        "add this to /etc/quorumvip/quorumvip.yaml on " + machine
                                + ", and restart the service. Programs run" + " as the user quorumvip",
                        settings));
            }
        }
        return made;
    }
}
