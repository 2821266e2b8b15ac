package dev.quorumvip.agent.cli.manifest;

import dev.quorumvip.agent.serving.address.VipRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the configuration of a routing daemon, from the templates that are named like the command. */
@Command(
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the configuration was printed or written",
            "1:the file could not be written",
            "2:the options are invalid"
        })
abstract class DaemonCommand implements Callable<Integer> {
    @Mixin
    private BgpOptions options = new BgpOptions();

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "Write the configuration to this file instead of printing it.")
    private @Nullable Path output;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        SetupProblems problems = new SetupProblems();
        TemplateValues shared = options.shared(problems);
        List<TemplateValues> peers = options.peers(shared, problems);
        problems.print(spec.commandLine().getErr());
        if (!problems.isEmpty()) {
            return ExitCode.USAGE;
        }
        String text = shared.with("floor", Long.toString(VipRoute.Advertised.METRIC_FLOOR))
                .with("restore", Long.toString(VipRoute.Advertised.METRIC_FLOOR - 1))
                .with(
                        "peers",
                        peers.stream()
                                .map(peer -> peer.fill(spec.name() + "-peer.conf"))
                                .collect(Collectors.joining()))
                .fill(spec.name() + ".conf");
        if (output == null) {
            spec.commandLine().getOut().print(text);
            spec.commandLine().getOut().flush();
        } else {
            write(output, text, shared.byName().containsKey("password"));
        }
        return ExitCode.OK;
    }

    /** An existing file keeps its owner and mode, which the daemon's package has set. */
    private static void write(Path file, String text, boolean secret) throws IOException {
        try {
            if (secret && Files.notExists(file)) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
            }
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new IOException("--output: cannot write " + file + ": check its directory and permissions", e);
        }
    }

    @Command(
            name = "bird",
            description = "Print a complete /etc/bird/bird.conf for BIRD 2. BIRD then announces this machine's "
                    + "routed virtual IPs ('advertise: route') over BGP.",
            footer = {"%nExample:", "  quorumvip manifest bird --local-as 65001 --peer 192.0.2.1 --peer-as 65000"})
    static final class Bird extends DaemonCommand {}

    @Command(
            name = "frr",
            description = "Print a complete /etc/frr/frr.conf for FRR. FRR then announces this machine's routed "
                    + "virtual IPs ('advertise: route') over BGP.",
            footer = {"%nExample:", "  quorumvip manifest frr --local-as 65001 --peer 192.0.2.1 --peer-as 65000"})
    static final class Frr extends DaemonCommand {}
}
