package dev.quorumvip.bench.scale;

import dev.quorumvip.bench.BenchProgram;
import dev.quorumvip.bench.contender.EarlierRelease;
import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.bench.report.MachineFacts;
import dev.quorumvip.bench.report.MarkdownReport;
import dev.quorumvip.e2e.agent.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The program behind {@code bin/bench scale}: exits with 0 when every virtual IP of a killed node came back and none was
 * answered for by two, with 1 otherwise, and with 2 when it was called wrongly.
 */
@Command(
        name = "bench scale",
        description =
                "One, ten, a hundred and a thousand virtual IPs on five nodes: time to add them, what an agent costs,"
                        + " and how a node's death is borne. Also times commands, and follows memory through many changes."
                        + " Writes scale.md, scale.svg, operations.md and memory.md.",
        mixinStandardHelpOptions = true)
public final class ScaleBench extends BenchProgram {
    private static final int MOST_NODES = 9;

    private enum Part {
        FAILOVERS,
        OPERATIONS,
        MEMORY
    }

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description =
                    "failovers, operations (apply, status, vip list, events, /metrics, a restart and a failover, with and"
                            + " without checks) or memory; default: all")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--changes", paramLabel = "N", description = "for the part memory; default: ${DEFAULT-VALUE}")
    private int changes = 20_000;

    @Option(names = "--vips", split = ",", paramLabel = "N", description = "default: 1,10,100,1000")
    private List<Integer> counts = List.of(1, 10, 100, 1_000);

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "3 to " + MOST_NODES + "; with 4, or more than 5, some are spares; default: ${DEFAULT-VALUE}")
    private int nodes = 5;

    @Option(
            names = "--profile",
            paramLabel = "P",
            description = "fast, balanced or conservative; default: ${DEFAULT-VALUE}")
    private String profile = "balanced";

    @Option(names = "--seconds", paramLabel = "N", description = "idle, for the CPU time; default: ${DEFAULT-VALUE}")
    private int seconds = 20;

    @Option(
            names = "--kills",
            paramLabel = "N",
            description =
                    "with each number of virtual IPs, of nodes that do not lead, and then one of the leader; 0 for"
                            + " none at all; default: ${DEFAULT-VALUE}")
    private int kills = 3;

    @Option(names = "--against", paramLabel = "release", description = "also measures the previous release, in turn")
    private @Nullable String against;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "for scale.md, scale.svg, data and logs; default: a new one in the temporary directory")
    private @Nullable Path output;

    /** Runs, and exits. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    /** Runs; answers the exit code. */
    public static int execute(String... arguments) {
        return new CommandLine(new ScaleBench())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments);
    }

    @Override
    public Integer call() throws Exception {
        QuorumVipContender chosen =
                chosen("--profile", profile, QuorumVipContender.values(), QuorumVipContender::profile);
        if (nodes < 3 || nodes > MOST_NODES) {
            throw wrong("--nodes: 3 to " + MOST_NODES + ", not " + nodes);
        }
        if (seconds < 1) {
            throw wrong("--seconds: at least 1, not " + seconds);
        }
        if (kills < 0) {
            throw wrong("--kills: 0 or more, not " + kills);
        }
        if (changes < 1) {
            throw wrong("--changes: at least 1, not " + changes);
        }
        for (int count : counts) {
            if (count < 1 || count > Fleet.MOST) {
                throw wrong("--vips: 1 to " + Fleet.MOST + " each, not " + count);
            }
        }
        Path place = output == null ? Files.createTempDirectory("quorumvip-scale-") : output;
        if (against != null && !against.equals("release")) {
            throw wrong("--against: only release, not " + against);
        }
        Files.createDirectories(place);
        OperationsRun operations = new OperationsRun(nodes, chosen, System.out);
        boolean borne = !parts.contains(Part.FAILOVERS) || failovers(chosen, place);
        if (parts.contains(Part.OPERATIONS)) {
            borne &= operations(operations, place);
        }
        if (parts.contains(Part.MEMORY)) {
            write(place.resolve("memory.md"), operations.memory(changes, place.resolve("memory")));
        }
        System.out.println("Written to " + place);
        return borne ? 0 : 1;
    }

    private boolean operations(OperationsRun run, Path place) throws Exception {
        StringBuilder table =
                new StringBuilder("Milliseconds, and in brackets the agent's CPU time:\n\n" + OperationsRun.HEAD);
        boolean borne = true;
        for (int count : counts) {
            for (boolean checks : List.of(false, true)) {
                OperationsRun.Row row =
                        run.time(count, checks, place.resolve("operations-" + count + (checks ? "-checks" : "")));
                table.append(row.text());
                borne &= borne(row.failover());
            }
        }
        write(place.resolve("operations.md"), table.toString());
        return borne;
    }

    private static void write(Path file, String text) throws IOException {
        Files.writeString(file, text);
        System.out.println();
        System.out.println(text);
    }

    private boolean failovers(QuorumVipContender chosen, Path place) throws Exception {
        Duration idle = Duration.ofSeconds(seconds);
        ScaleRun run = new ScaleRun(nodes, chosen, idle, kills, null, System.out);
        List<Measurement> measured = new ArrayList<>();
        List<Measurement> ofRelease = new ArrayList<>();
        for (int count : counts) {
            measured.add(run.with(count, place.resolve("vips-" + count)));
            if (against != null) {
                EarlierRelease release = EarlierRelease.built(chosen);
                System.out.println(release.name() + ":");
                ofRelease.add(new ScaleRun(nodes, chosen, idle, kills, release.launcher(), System.out)
                        .with(count, place.resolve("release-vips-" + count)));
            }
        }
        report(measured, ofRelease, place);
        return measured.stream().flatMap(each -> each.kills().stream()).allMatch(ScaleBench::borne);
    }

    private static boolean borne(Measurement.Kill kill) {
        return kill.stayedAway() == 0 && kill.doubleAnswers() == 0;
    }

    private void report(List<Measurement> measured, List<Measurement> ofRelease, Path place) throws IOException {
        String command = "bin/bench scale --parts failovers --vips %s --nodes %d --profile %s --seconds %d --kills %d"
                .formatted(
                        counts.stream().map(String::valueOf).collect(Collectors.joining(",")),
                        nodes,
                        profile,
                        seconds,
                        kills);
        String text = MarkdownReport.text(
                LocalDate.now(ZoneId.systemDefault()),
                command + (against == null ? "" : " --against release"),
                MachineFacts.here(),
                List.of(),
                new ScaleTable(measured)
                        + (ofRelease.isEmpty() ? "" : "\nThe previous release:\n\n" + new ScaleTable(ofRelease)),
                "Times from a kill are to the next 100 ms.",
                List.of());
        write(place.resolve("scale.md"), text);
        Files.writeString(place.resolve("scale.svg"), new GrowthPlot(measured).svg());
    }
}
