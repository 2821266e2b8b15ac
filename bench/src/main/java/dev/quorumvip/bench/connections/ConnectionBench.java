package dev.quorumvip.bench.connections;

import dev.quorumvip.bench.contender.Contender;
import dev.quorumvip.bench.contender.Standing;
import dev.quorumvip.bench.report.Statistics;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.SeenAnnouncement;
import dev.quorumvip.e2e.probe.WaitingSockets;
import dev.quorumvip.e2e.probe.WireProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options and the run of {@code bin/bench failover --connections N}. */
public final class ConnectionBench {
    private static final int NODES = 3;
    private static final int PORT = 6000;
    private static final Duration SETTLED = Duration.ofSeconds(60);

    /** Connections are this old when the fault comes, and 0.5 ms more for each, so that the holder has listed them. */
    private static final Duration AGE = Duration.ofSeconds(2);

    /** A connection that has not ended by then counts as hanging. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final List<String> ALL_FAULTS =
            Arrays.stream(MoveCause.values()).map(MoveCause::key).toList();

    private static final String HEAD = """
            Milliseconds from the new holder's first announcement until all %d connections have ended: median (worst).
            After a failure the server's side counts from the repair.

            | fault | system | client | server |
            | --- | --- | ---: | ---: |
            """;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "instead of pings, measure when N waiting TCP connections end; needs 2 N open files")
    private int connections;

    @Option(
            names = "--connection-faults",
            split = ",",
            paramLabel = "FAULT",
            description = "with --connections; default: move,term,stop,kill,link-down,power-off")
    private List<String> faults = ALL_FAULTS;

    /** Empty for an end that still had connections. */
    private record Waited(Optional<Duration> client, Optional<Duration> server) {}

    public boolean isWanted() {
        return connections != 0;
    }

    /** Prints a table and writes it to {@code connections.md}. Returns 0 if none of our connections hung, otherwise 1. */
    public int run(List<Contender> contenders, int trials, Path directory) throws Exception {
        if (connections < 0) {
            throw new ParameterException(spec.commandLine(), "--connections: at least 1, not " + connections);
        }
        List<MoveCause> departures = faults.stream().map(this::departure).toList();
        StringBuilder table = new StringBuilder(HEAD.formatted(connections));
        boolean hung = false;
        for (Contender contender : contenders) {
            Path logs = directory.resolve("connections-" + contender.label().replaceAll("[ /]", "-"));
            Cluster.deleteTree(logs);
            try (TestNetwork network = TestNetwork.create(NODES);
                    Standing standing = contender.start(network, logs);
                    WireProbe probe = WireProbe.start(network, Contender.VIP)) {
                for (MoveCause departure : departures) {
                    if (departure == MoveCause.MOVE && !(standing.services() instanceof Cluster)) {
                        continue;
                    }
                    List<Waited> all = new ArrayList<>();
                    for (int i = 0; i < trials; i++) {
                        all.add(trial(network, standing, probe, departure));
                    }
                    hung |= contender.ours()
                            && all.stream()
                                    .anyMatch(each -> each.client().isEmpty()
                                            || each.server().isEmpty());
                    String row = "| %s | %s | %s | %s |%n"
                            .formatted(
                                    departure.key(),
                                    contender.label(),
                                    cell(all, Waited::client),
                                    cell(all, Waited::server));
                    System.out.print(row);
                    table.append(row);
                }
            }
        }
        Files.writeString(directory.resolve("connections.md"), table);
        System.out.printf("%n%s", table);
        return hung ? 1 : 0;
    }

    private MoveCause departure(String key) {
        return Arrays.stream(MoveCause.values())
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "--connection-faults: '" + key + "' is unknown; there are " + String.join(", ", ALL_FAULTS)));
    }

    private Waited trial(TestNetwork network, Standing standing, WireProbe probe, MoveCause departure)
            throws Exception {
        Node holder = settledHolder(network, standing, probe);
        try (WaitingSockets server = WaitingSockets.listen(holder.namespace(), PORT);
                WaitingSockets client = WaitingSockets.connect(network.client(), Contender.VIP, PORT, connections)) {
            Thread.sleep(AGE.plusMillis(connections / 2));
            Instant start = Instant.now();
            probe.forgetBefore(start);
            departure.inject(standing.services(), holder);
            if (!Cluster.await(SETTLED, () -> announced(probe, holder, start).isPresent())) {
                throw new IllegalStateException("the VIP did not move:\n" + standing.condition());
            }
            Instant bound = announced(probe, holder, start).orElseThrow();
            Optional<Duration> clientWaited = awaitEnd(client, bound);
            Optional<Duration> serverWaited = departure.isPlanned() ? awaitEnd(server, bound) : Optional.empty();
            Instant repaired = Instant.now();
            departure.repair(standing.services(), holder);
            Cluster.await(SETTLED, standing::whole);
            return new Waited(clientWaited, departure.isPlanned() ? serverWaited : awaitEnd(server, repaired));
        }
    }

    /** A repaired node may take the VIP back, so the holder has to stay the same for some time. */
    private static Node settledHolder(TestNetwork network, Standing standing, WireProbe probe)
            throws InterruptedException {
        Instant deadline = Instant.now().plus(SETTLED);
        Optional<Node> before = Optional.empty();
        while (Instant.now().isBefore(deadline)) {
            Optional<Node> now = probe.answering(Duration.ofMillis(200))
                    .flatMap(network::nodeOf)
                    .filter(holder -> standing.whole());
            if (now.isPresent() && now.equals(before)) {
                return now.get();
            }
            before = now;
            Thread.sleep(AGE);
        }
        throw new IllegalStateException("no steady holder:\n" + standing.condition());
    }

    private static Optional<Instant> announced(WireProbe probe, Node former, Instant since) {
        return probe.recording(since, Instant.now()).announcements().stream()
                .filter(each -> !each.mac().equals(former.mac()))
                .map(SeenAnnouncement::at)
                .findFirst();
    }

    private static Optional<Duration> awaitEnd(WaitingSockets sockets, Instant since) {
        return Cluster.await(PATIENCE, () -> sockets.open() == 0)
                ? Optional.of(Duration.between(since, sockets.lastEnd()))
                : Optional.empty();
    }

    private static String cell(List<Waited> all, Function<Waited, Optional<Duration>> end) {
        List<Long> millis = all.stream()
                .flatMap(each -> end.apply(each).stream())
                .map(waited -> Math.max(0, waited.toMillis()))
                .toList();
        if (millis.size() < all.size()) {
            return "hung in %d of %d".formatted(all.size() - millis.size(), all.size());
        }
        Statistics statistics = new Statistics(millis);
        return String.format(Locale.ROOT, "%.0f (%.0f)", statistics.median(), statistics.max());
    }
}
