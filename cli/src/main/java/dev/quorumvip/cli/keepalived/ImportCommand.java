package dev.quorumvip.cli.keepalived;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.model.cluster.NodeName;
import dev.quorumvip.cli.loadbalancer.LoadBalancerImport;
import dev.quorumvip.cli.manifest.ManifestFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
        subcommands = {LoadBalancerImport.OfMetalLb.class, LoadBalancerImport.OfKubeVip.class},
        description =
                "Convert keepalived.conf files, or the configuration of MetalLB or kube-vip. For keepalived, the command prints virtual IP definitions for 'quorumvip "
                        + "apply', and the agent settings for each machine. Comments in the output list everything "
                        + "that was not converted, with line numbers. If the result is empty or invalid, "
                        + "the exit code is 1. The command does not apply the result.")
public final class ImportCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "[NAME=]FILE",
            arity = "0..*",
            description = "The keepalived.conf of each machine. NAME is the node name of the machine that the file "
                    + "comes from. The default NAME is the name of the local machine. If you give several files, "
                    + "each virtual IP is restricted to the machines whose files define it.")
    private List<String> files = List.of();

    @Option(
            names = "--output-dir",
            paramLabel = "DIR",
            description = "Write vips.yaml and each machine's settings to this directory instead of printing them.")
    private @Nullable Path outputDir;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (files.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "name a keepalived.conf, or one of the commands metallb and kube-vip");
        }
        PrintWriter err = spec.commandLine().getErr();
        try {
            Import result = Import.of(named());
            ManifestFile.put(
                    result.files(), outputDir, "---\n", spec.commandLine().getOut());
            result.warnings().forEach(warning -> err.println("warning: " + warning));
            result.problems().forEach(problem -> err.println("error: " + problem));
            return result.problems().isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
        } catch (IOException e) {
            err.println("error: " + Notes.printable(String.valueOf(e.getMessage())));
            return ExitCode.SOFTWARE;
        } finally {
            err.flush();
        }
    }

    private Map<String, Path> named() {
        Map<String, Path> named = new LinkedHashMap<>();
        for (String given : files) {
            int equals = given.indexOf('=');
            String prefix = given.substring(0, Math.max(equals, 0)).toLowerCase(Locale.ROOT);
            boolean hasName = NodeName.isOne(prefix);
            String name = hasName ? prefix : AgentConfigLoader.nameOfThisMachine();
            if (named.put(name, Path.of(hasName ? given.substring(equals + 1) : given)) != null) {
                throw new ParameterException(
                        spec.commandLine(),
                        "two files are given for node '" + name + "'. Write each file as NAME=FILE, with a different "
                                + "node name for each. The default NAME is the name of this machine");
            }
        }
        return named;
    }
}
