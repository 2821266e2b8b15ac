package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.BenchProgram;
import dev.quorumvip.bench.BusyLoops;
import dev.quorumvip.bench.connections.ConnectionBench;
import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.OnSlowDisks;
import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.bench.report.MachineFacts;
import dev.quorumvip.bench.report.MarkdownReport;
import dev.quorumvip.bench.report.Measured;
import dev.quorumvip.bench.report.RawResults;
import dev.quorumvip.bench.report.ReportedTable;
import dev.quorumvip.bench.report.ResultTable;
import dev.quorumvip.bench.report.StatusTable;
import dev.quorumvip.bench.report.StripPlot;
import dev.quorumvip.bench.report.Summary;
import dev.quorumvip.bench.watch.WatchResult;
import dev.quorumvip.e2e.agent.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The program behind {@code bin/bench failover}: exits with 0 when no trial of ours had two nodes answering or did not get
 * the VIP back, with 1 otherwise, and with 2 when it was called wrongly.
 */
@Command(
        name = "bench failover",
        description = "Outages and double answers under faults, from outside.",
        mixinStandardHelpOptions = true)
public final class FailoverBench extends BenchProgram {
    /** With slower disks, a restarted agent is not ready before the benchmark gives up. */
    private static final int SLOWEST_SYNC_MILLIS = 1_000;

    @Mixin
    private AgainstOptions against = new AgainstOptions();

    @Mixin
    private ConnectionBench connections = new ConnectionBench();

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "of each fault with each system; default: ${DEFAULT-VALUE}")
    private int trials = 20;

    @Option(
            names = "--in-a-row",
            paramLabel = "N",
            description =
                    "so many trials of each fault on one set-up: a shorter run, in which what comes later meets what is "
                            + "warm; default: ${DEFAULT-VALUE}")
    private int inARow = 1;

    @Option(names = "--profiles", split = ",", paramLabel = "PROFILE", description = "default: fast,balanced")
    private List<String> profiles = List.of("fast", "balanced");

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "FAULT",
            description =
                    "default: all but cut-off, and leader-holder-kill and leader-holder-link-down, in which the holder leads")
    private List<String> faults = Mishap.USUAL.stream().map(Mishap::key).toList();

    @Option(names = "--busy", description = "with as many busy loops as there are cores")
    private boolean busy;

    @Option(
            names = "--slow-disk",
            split = ",",
            paramLabel = "MS",
            description = "also measure the agents with so many milliseconds added to each fsync")
    private List<Integer> syncMillis = List.of();

    @Option(names = "--seed", paramLabel = "N", description = "repeats the order and the phases of that run")
    private @Nullable Long seed;

    @Option(names = "--output", paramLabel = "DIR", description = "default: a new one in the temporary directory")
    private @Nullable Path output;

    @Option(names = "--keep-logs", description = "leave what the systems wrote in DIR/stages, also where all went well")
    private boolean keepLogs;

    /** Runs, and exits. */
    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    /** Runs; answers the exit code. */
    public static int execute(String... arguments) {
        return new CommandLine(new FailoverBench()).execute(arguments);
    }

    @Override
    @SuppressWarnings("try") // the loops are there to be busy
    public Integer call() throws Exception {
        List<Mishap> mishaps = mishaps();
        Opponents opponents = opponents();
        List<Contender> contenders = new ArrayList<>(timings());
        contenders.addAll(opponents.contenders());
        contenders.addAll(onSlowDisks(contenders));
        if (trials < 1) {
            throw wrong("--trials: at least 1, not " + trials);
        }
        if (inARow < 1) {
            throw wrong("--in-a-row: at least 1, not " + inARow);
        }
        long chosen = seed == null ? ThreadLocalRandom.current().nextLong(1L << 32) : seed;
        Path place = output == null ? Files.createTempDirectory("quorumvip-bench-") : output;
        Files.createDirectories(place);
        if (connections.isWanted()) {
            return connections.run(contenders, trials, place.toAbsolutePath());
        }
        System.out.printf("seed %d, results in %s%n", chosen, place);
        try (RawResults raw = new RawResults(place.resolve("trials.csv"));
                BusyLoops loops = BusyLoops.start(busy)) {
            Path stages = place.resolve("stages").toAbsolutePath();
            Cluster.deleteTree(stages);
            FailoverRun run = new FailoverRun(contenders, mishaps, stages, keepLogs, chosen, raw, System.out);
            run.run(trials, inARow);
            report(run, opponents, place, chosen);
            return run.oursHeld() ? 0 : 1;
        }
    }

    private List<Mishap> mishaps() {
        return faults.stream()
                .map(key -> chosen("--faults", key, Mishap.values(), Mishap::key))
                .distinct()
                .toList();
    }

    private List<QuorumVipContender> timings() {
        return profiles.stream()
                .map(key -> chosen("--profiles", key, QuorumVipContender.values(), QuorumVipContender::profile))
                .distinct()
                .toList();
    }

    private List<Contender> onSlowDisks(List<Contender> contenders) {
        List<Contender> slow = new ArrayList<>();
        for (int millis : syncMillis.stream().distinct().toList()) {
            if (millis < 1 || millis > SLOWEST_SYNC_MILLIS) {
                throw wrong("--slow-disk: from 1 to " + SLOWEST_SYNC_MILLIS + " ms, not " + millis);
            }
            contenders.forEach(
                    each -> OnSlowDisks.of(each, Duration.ofMillis(millis)).ifPresent(slow::add));
        }
        return slow;
    }

    private Opponents opponents() {
        try {
            return against.opponents(timings());
        } catch (IllegalArgumentException e) {
            throw wrong(String.valueOf(e.getMessage()));
        }
    }

    private void report(FailoverRun run, Opponents opponents, Path place, long chosen) throws IOException {
        if (run.measured().isEmpty()) {
            System.out.println("nothing could be measured");
            return;
        }
        List<Summary> summaries = Summary.of(run.measured());
        String text = MarkdownReport.text(
                LocalDate.now(ZoneId.systemDefault()),
                command(chosen),
                MachineFacts.here(),
                opponents.software(),
                tables(run.measured(), summaries, opponents.references()),
                precision(run.measured()),
                run.findings());
        Files.writeString(place.resolve("failover.md"), text);
        Files.writeString(place.resolve("failover.svg"), new StripPlot(Summary.noticed(summaries)).svg());
        System.out.println();
        System.out.println(text);
    }

    private String tables(List<Measured> measured, List<Summary> summaries, List<String> references) {
        String tables = table(summaries, references, false) + "\nAfterwards, when that was mended:\n\n"
                + table(summaries, references, true);
        ReportedTable reported = new ReportedTable(measured);
        if (!reported.isEmpty()) {
            tables += "\nThe outage that `status` reported, beside the client's:\n\n" + reported.markdown();
        }
        StatusTable status = new StatusTable(measured);
        return status.isEmpty()
                ? tables
                : tables + "\nFrom the API server's readiness to the right holder in the status:\n\n"
                        + status.markdown();
    }

    private String table(List<Summary> all, List<String> references, boolean ofMending) {
        List<Summary> some = all.stream()
                .filter(each -> faults.contains(each.event()) != ofMending)
                .toList();
        return new ResultTable(some, references).markdown();
    }

    private static String precision(List<Measured> measured) {
        return String.format(
                Locale.ROOT,
                "The client's sender was %.0f ms late at worst, and the observer did not ask for %.0f ms at worst.",
                worst(measured, WatchResult::senderLateness),
                worst(measured, WatchResult::observerBlindness));
    }

    private static double worst(List<Measured> measured, Function<WatchResult, Duration> of) {
        return measured.stream()
                .mapToDouble(each -> of.apply(each.sight()).toNanos() / 1e6)
                .max()
                .orElse(0);
    }

    private String command(long chosen) {
        return "bin/bench failover%s%s%s --trials %d%s --profiles %s --faults %s --seed %d"
                .formatted(
                        against.words(),
                        busy ? " --busy" : "",
                        syncMillis.isEmpty()
                                ? ""
                                : syncMillis.stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(",", " --slow-disk ", "")),
                        trials,
                        inARow == 1 ? "" : " --in-a-row " + inARow,
                        String.join(",", profiles),
                        String.join(",", faults),
                        chosen);
    }
}
