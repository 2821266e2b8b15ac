package dev.quorumvip.bench.scale;

import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.bench.footprint.ProcessCost;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Fleet;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.FleetProbe;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Times what an administrator does with a cluster of so many virtual IPs, and follows the agents' memory through many changes. */
final class OperationsRun {
    static final String HEAD = """
        | VIPs | checks | apply all | apply one | status | vip list | events | /metrics | restart | failover |
        | ---: | :--- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
        """;

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int READS = 3;
    private static final int CHANGED_VIPS = 100;
    private static final int SAMPLES = 10;
    private static final int WRITERS = 24;

    private final int nodes;
    private final QuorumVipContender profile;
    private final PrintStream out;

    OperationsRun(int nodes, QuorumVipContender profile, PrintStream out) {
        this.nodes = nodes;
        this.profile = profile;
        this.out = out;
    }

    /** @param failover what the wire showed when the node with the most virtual IPs was killed */
    record Row(String text, Measurement.Kill failover) {}

    /** A row below {@link #HEAD}. */
    Row time(int vips, boolean checks, Path directory) throws Exception {
        try (TestNetwork network = TestNetwork.create(nodes);
                Cluster cluster = Cluster.on(network, directory);
                FleetProbe probe = FleetProbe.start(network, Fleet.FIRST_ADDRESS, vips, ScaleRun.ROUND)) {
            found(cluster);
            Node door = cluster.nodes().getFirst();
            Path file = directory.resolve("vips.json");
            List<String> cells = new ArrayList<>(List.of(Integer.toString(vips), checks ? "yes" : "no"));
            for (int changed = 0; changed < 2; changed++) {
                Files.writeString(file, definitions(vips, checks, changed));
                cells.add(cost(cluster, door, 1, () -> command(cluster, door, "apply", "-f", file.toString())));
                ScaleRun.awaitAllAnswer(cluster, probe);
            }
            cells.add(cost(cluster, door, READS, () -> command(cluster, door, "status")));
            cells.add(cost(cluster, door, READS, () -> command(cluster, door, "vip", "list")));
            cells.add(cost(cluster, door, READS, () -> command(cluster, door, "events")));
            cells.add(cost(cluster, door, READS, () -> cluster.rest(door).get("/metrics")));
            Measurement.Kill kill =
                    new Killing(cluster, new Fleet(cluster, vips), probe, profile, out).killOneThatFollows();
            cells.add(restart(cluster, door));
            cells.add(Long.toString(kill.lastBack().toMillis()));
            String row = "| " + String.join(" | ", cells) + " |\n";
            out.print(row);
            return new Row(row, kill);
        }
    }

    /** A table of the largest agent's resident memory: the most that was seen in each tenth of the changes. */
    String memory(int changes, Path directory) throws Exception {
        StringBuilder table = new StringBuilder("| changes | RSS, MB |\n| ---: | ---: |\n");
        try (TestNetwork network = TestNetwork.create(nodes);
                Cluster cluster = Cluster.on(network, directory);
                ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            found(cluster);
            table.append("| 0 | %d |\n".formatted(resident(cluster)));
            for (int sample = 0; sample < SAMPLES; sample++) {
                int end = (int) ((long) changes * (sample + 1) / SAMPLES);
                List<Future<?>> made = IntStream.range((int) ((long) changes * sample / SAMPLES), end)
                        .<Future<?>>mapToObj(number -> writers.submit(() -> change(cluster, number)))
                        .toList();
                long most = resident(cluster);
                for (int i = 0; i < made.size(); i++) {
                    made.get(i).get();
                    most = i % CHANGED_VIPS == 0 ? Math.max(most, resident(cluster)) : most;
                }
                String row = "| %d | %d |\n".formatted(end, most);
                out.print(row);
                table.append(row);
            }
        }
        return table.toString();
    }

    /** All nodes take turns, because each accepts about 100 changes a second. */
    private static void change(Cluster cluster, int number) {
        int vip = number % CHANGED_VIPS;
        AgentRest rest =
                cluster.rest(cluster.nodes().get(number % cluster.nodes().size()));
        cluster.awaitAccepted(() -> rest.request("PUT", "/v1/vips/v" + vip, definition(vip, false, number)));
    }

    private static long resident(Cluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(node -> Math.round(
                        ProcessCost.residentMegabytes(cluster.agent(node).pid())))
                .max()
                .orElseThrow();
    }

    private void found(Cluster cluster) {
        cluster.found(cluster.nodes(), "--failover-profile", profile.profile());
        if (!cluster.awaitFounded(PATIENCE)) {
            throw new IllegalStateException("no cluster within " + PATIENCE + ":\n" + cluster.condition());
        }
    }

    /** The mean time in milliseconds, and in brackets the CPU time that the agent used meanwhile. */
    private static String cost(Cluster cluster, Node node, int times, Runnable operation) {
        long pid = cluster.agent(node).pid();
        Duration cpu = ProcessCost.processorTime(pid);
        long begun = System.nanoTime();
        for (int i = 0; i < times; i++) {
            operation.run();
        }
        return cell(begun, ProcessCost.processorTime(pid).minus(cpu), times);
    }

    /** From the start of the new process until it is ready. */
    private static String restart(Cluster cluster, Node node) throws InterruptedException {
        cluster.agent(node).terminate();
        var unused = cluster.agent(node).awaitEnd(PATIENCE);
        long begun = System.nanoTime();
        long pid = cluster.start(node).pid();
        if (!cluster.rest(node).awaitReady(Duration.ofMillis(20), PATIENCE)) {
            throw new IllegalStateException("not ready within " + PATIENCE + ":\n" + cluster.condition());
        }
        return cell(begun, ProcessCost.processorTime(pid), 1);
    }

    private static String cell(long begunNanos, Duration cpu, int times) {
        return "%d (%d)"
                .formatted(Duration.ofNanos(System.nanoTime() - begunNanos).toMillis() / times, cpu.toMillis() / times);
    }

    private static void command(Cluster cluster, Node node, String... arguments) {
        Programs.Outcome outcome = cluster.cli(
                node,
                Stream.concat(Stream.of(arguments), Stream.of("--timeout", "30s"))
                        .toArray(String[]::new));
        // The exit status of 'status' is the cluster's verdict.
        if (!outcome.succeeded() && !arguments[0].equals("status")) {
            throw new IllegalStateException(arguments[0] + " failed: " + outcome);
        }
    }

    /** @param version of the first definition */
    private static String definitions(int vips, boolean checks, int version) {
        return IntStream.range(0, vips)
                .mapToObj(i -> "\"v%04d\": %s".formatted(i, definition(i, checks, i == 0 ? version : 0)))
                .collect(Collectors.joining(",\n", "{\"vips\": {", "}}"));
    }

    /** Each check has its own name, because equal checks run only once. */
    private static String definition(int index, boolean checked, int version) {
        String check = "{\"name\": \"c%d\", \"interval\": \"5s\", \"tcp\": {\"port\": %d}}"
                .formatted(index, StartOptions.HTTP_PORT);
        return "{\"address\": \"%s/32\", \"lockDelay\": \"%dms\", \"healthChecks\": [%s]}"
                .formatted(Fleet.address(index), 1_000 + version, checked ? check : "");
    }
}
