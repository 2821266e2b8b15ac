package dev.quorumvip.bench.failover;

import dev.quorumvip.bench.BenchProgram;
import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.bench.report.Statistics;
import dev.quorumvip.e2e.bgp.Daemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bin/bench failover --routed}: exits with 1 if two servers answered or the VIP did not come back. */
@Command(
        name = "bench failover",
        description = "Outages of a routed VIP beside those of a layer 2 VIP, for a TCP service behind DNAT.",
        mixinStandardHelpOptions = true)
public final class RoutedBench extends BenchProgram {
    private static final String LAYER2 = "layer 2";

    /** Longer than any interval between two renewals, so that faults meet every phase of them. */
    private static final int PHASE_MILLIS = 500;

    @Option(names = "--routed", required = true, description = "selects this benchmark")
    boolean routed;

    @Option(names = "--trials", paramLabel = "N", description = "of each fault; default: ${DEFAULT-VALUE}")
    private int trials = 5;

    @Option(names = "--profiles", split = ",", paramLabel = "PROFILE", description = "default: balanced")
    private List<String> profiles = List.of("balanced");

    @Option(names = "--daemons", split = ",", paramLabel = "DAEMON", description = "bird, frr; default: both")
    private List<String> daemons = List.of("bird", "frr");

    @Option(names = "--faults", split = ",", paramLabel = "FAULT", description = "default: ${DEFAULT-VALUE}")
    private List<String> faults = RoutedStage.MISHAPS.stream().map(Mishap::key).toList();

    @Option(names = "--seed", paramLabel = "N", description = "repeats the phases of that run")
    private long seed = ThreadLocalRandom.current().nextLong(1L << 32);

    @Option(names = "--output", paramLabel = "DIR", description = "default: a new one in the temporary directory")
    private @Nullable Path output;

    private final List<Row> rows = new ArrayList<>();

    private record Row(QuorumVipContender profile, String system, Mishap mishap, RoutedStage.Result result) {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RoutedBench()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (trials < 1) {
            throw wrong("--trials: at least 1, not " + trials);
        }
        List<Mishap> mishaps = all("--faults", faults, RoutedStage.MISHAPS.toArray(Mishap[]::new), Mishap::key);
        List<QuorumVipContender> timings =
                all("--profiles", profiles, QuorumVipContender.values(), QuorumVipContender::profile);
        List<Daemon> speakers = all("--daemons", daemons, Daemon.values(), Daemon::key);
        Path place = (output == null ? Files.createTempDirectory("quorumvip-bench-") : Files.createDirectories(output))
                .toAbsolutePath();
        System.out.printf("seed %d, results in %s%n", seed, place);
        for (QuorumVipContender profile : timings) {
            measure(profile, Optional.empty(), mishaps, place);
            for (Daemon daemon : speakers) {
                measure(profile, Optional.of(daemon), mishaps, place);
            }
        }
        String table = table();
        Files.writeString(place.resolve("routed.md"), table);
        System.out.printf("%n%s", table);
        return rows.stream().allMatch(row -> row.result.back() && row.result.outOfTurn() == 0) ? 0 : 1;
    }

    private <T> List<T> all(String option, List<String> keys, T[] values, Function<T, String> keyOf) {
        return keys.stream()
                .map(key -> chosen(option, key, values, keyOf))
                .distinct()
                .toList();
    }

    private void measure(QuorumVipContender profile, Optional<Daemon> daemon, List<Mishap> mishaps, Path place)
            throws Exception {
        String system = daemon.map(Daemon::name).orElse(LAYER2);
        Random phases = new Random(seed);
        Path logs =
                place.resolve(profile.profile() + "-" + daemon.map(Daemon::key).orElse("layer2"));
        try (RoutedStage stage = RoutedStage.open(profile, daemon, logs)) {
            for (int trial = 1; trial <= trials; trial++) {
                for (Mishap mishap : mishaps) {
                    RoutedStage.Result result = stage.run(mishap, Duration.ofMillis(phases.nextInt(PHASE_MILLIS)));
                    rows.add(new Row(profile, system, mishap, result));
                    System.out.printf(
                            Locale.ROOT,
                            "%-8s %-7s %-11s %4d ms out, %4d ms when mended, %d served out of turn%s%n",
                            profile.profile(),
                            system,
                            mishap.key(),
                            result.outage().toMillis(),
                            result.mending().toMillis(),
                            result.outOfTurn(),
                            result.back() ? "" : ", NOT BACK");
                }
            }
        }
    }

    private String table() {
        StringBuilder table = new StringBuilder("""
                | profile | fault | advertised by | median ms | worst ms | median above layer 2 | worst when mended | served out of turn |
                | --- | --- | --- | ---: | ---: | ---: | ---: | ---: |
                """);
        for (Row reference : firstOfEach(
                rows.stream().filter(row -> row.system.equals(LAYER2)).toList())) {
            List<Row> ofFault = rows.stream()
                    .filter(row -> row.profile == reference.profile && row.mishap == reference.mishap)
                    .toList();
            double layer2 = statistics(
                            ofFault, LAYER2, result -> result.outage().toMillis())
                    .median();
            for (String system : ofFault.stream().map(Row::system).distinct().toList()) {
                Statistics outage =
                        statistics(ofFault, system, result -> result.outage().toMillis());
                table.append(String.format(
                        Locale.ROOT,
                        "| %s | %s | %s | %.0f | %.0f | %s | %.0f | %.0f |%n",
                        reference.profile.profile(),
                        reference.mishap.key(),
                        system,
                        outage.median(),
                        outage.max(),
                        system.equals(LAYER2) ? "" : String.format(Locale.ROOT, "%+.0f", outage.median() - layer2),
                        statistics(ofFault, system, result -> result.mending().toMillis())
                                .max(),
                        statistics(ofFault, system, RoutedStage.Result::outOfTurn)
                                .max()));
            }
        }
        return table.toString();
    }

    private static List<Row> firstOfEach(List<Row> some) {
        Set<List<Object>> seen = new HashSet<>();
        return some.stream()
                .filter(row -> seen.add(List.of(row.profile, row.mishap)))
                .toList();
    }

    private static Statistics statistics(List<Row> some, String system, ToLongFunction<RoutedStage.Result> value) {
        return new Statistics(some.stream()
                .filter(row -> row.system.equals(system))
                .map(row -> value.applyAsLong(row.result))
                .toList());
    }
}
