package dev.quorumvip.cli.manifest;

import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.files.SavedText;
import dev.quorumvip.agent.serving.address.VipRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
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
        TemplateValues metrics = new TemplateValues(Map.of(
                "floor",
                Long.toString(VipRoute.Advertised.METRIC_FLOOR),
                "restore",
                Long.toString(VipRoute.Advertised.METRIC_FLOOR - 1),
                "handover",
                Long.toString(VipRoute.Handover.METRIC)));
        String text = onlyPart() ? partAlone(metrics, problems) : complete(metrics, problems);
        problems.print(spec.commandLine().getErr());
        if (!problems.isEmpty()) {
            return ExitCode.USAGE;
        }
        if (output == null) {
            spec.commandLine().getOut().print(text);
            spec.commandLine().getOut().flush();
        } else {
            write(output, text, spec.commandLine().getParseResult().hasMatchedOption("--password-file"));
        }
        return ExitCode.OK;
    }

    /** Whether the user wants only what a daemon with sessions lacks. */
    abstract boolean onlyPart();

    /** The part for a daemon that has its sessions already. */
    abstract String part(TemplateValues metrics, SetupProblems problems);

    /** The whole configuration. */
    abstract String withSessions(
            TemplateValues metrics, TemplateValues shared, List<TemplateValues> peers, SetupProblems problems);

    private String partAlone(TemplateValues metrics, SetupProblems problems) {
        Objects.requireNonNull(spec.mixins().get("options")).options().stream()
                .map(OptionSpec::longestName)
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .forEach(option -> problems.add(option, "applies only to a complete configuration"));
        return part(metrics, problems);
    }

    private String complete(TemplateValues metrics, SetupProblems problems) {
        TemplateValues shared = options.shared(problems);
        List<TemplateValues> peers = options.peers(shared, problems);
        return problems.isEmpty() ? withSessions(metrics, shared, peers, problems) : "";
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
    static final class Bird extends DaemonCommand {
        @Option(
                names = "--include",
                description = "Print only the functions that an existing bird.conf has to include and call.")
        private boolean include;

        @Override
        boolean onlyPart() {
            return include;
        }

        @Override
        String part(TemplateValues metrics, SetupProblems problems) {
            return metrics.fill("bird-include.conf");
        }

        @Override
        String withSessions(
                TemplateValues metrics, TemplateValues shared, List<TemplateValues> peers, SetupProblems problems) {
            String unnumbered = peers.stream()
                    .filter(peer -> peer.has("unnumbered"))
                    .map(peer -> '"' + peer.get("interface") + '"')
                    .collect(Collectors.joining(", "));
            return (unnumbered.isEmpty()
                            ? shared
                            : shared.with("unnumbered", "").with("interfaces", unnumbered))
                    .with("part", part(metrics, problems))
                    .with(
                            "peers",
                            peers.stream()
                                    .map(peer -> peer.fill("bird-peer.conf"))
                                    .collect(Collectors.joining()))
                    .fill("bird.conf");
        }
    }

    @Command(
            name = "frr",
            description = "Print a complete /etc/frr/frr.conf for FRR. FRR then announces this machine's routed "
                    + "virtual IPs ('advertise: route') over BGP.",
            footer = {"%nExample:", "  quorumvip manifest frr --local-as 65001 --peer 192.0.2.1 --peer-as 65000"})
    static final class Frr extends DaemonCommand {
        @Option(
                names = "--existing",
                paramLabel = "FILE",
                description = "Print only the commands to add to the FRR configuration in this file, which has BGP "
                        + "sessions already. Apply them with 'vtysh -f'.")
        private @Nullable Path existing;

        @Override
        boolean onlyPart() {
            return existing != null;
        }

        @Override
        String part(TemplateValues metrics, SetupProblems problems) {
            try {

                return FrrAdditions.to(SavedText.readLeniently(Objects.requireNonNull(existing)), metrics, problems);
            } catch (IOException e) {
                problems.add("--existing", existing + " cannot be read: " + FileErrors.cause(e));
                return "";
            }
        }

        @Override
        String withSessions(
                TemplateValues metrics, TemplateValues shared, List<TemplateValues> peers, SetupProblems problems) {
            if (peers.stream().map(peer -> peer.get("peer")).distinct().count() < peers.size()) {
                problems.add("--peer", "FRR cannot have one address on two interfaces: write fe80::%INTERFACE");
            }
            return shared.with("part", FrrAdditions.to("router bgp " + shared.get("local-as"), metrics, problems))
                    .with("peers", peers.stream().map(Frr::session).collect(Collectors.joining()))
                    .fill("frr.conf");
        }

        private static String session(TemplateValues peer) {
            String families = Stream.of("ipv4", "ipv6")
                    .filter(peer::has)
                    .map(family -> peer.with("family", family).fill("frr-family.conf"))
                    .collect(Collectors.joining());
            return peer.with("families", families).fill("frr-peer.conf");
        }
    }
}
