package dev.quorumvip.e2e.bench.footprint;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.bench.contender.QuorumVipContender;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Three agents with one VIP, left in peace, then one of them started again and again. */
final class FootprintRun {
    private static final Duration READY = Duration.ofSeconds(60);
    private static final Duration ENDED = Duration.ofSeconds(15);
    private static final Duration REST = Duration.ofMillis(1500);

    /**
     * After a start, the agent warms up and takes a snapshot. After a death, the VIPs move, and the leader retries the dead agent
     * at short intervals for five seconds.
     */
    private static final Duration SETTLED = Duration.ofSeconds(6);

    private static final Duration POLL = Duration.ofMillis(2);

    private final Duration warm;
    private final Duration idle;
    private final int starts;
    private final PrintStream out;

    FootprintRun(Duration warm, Duration idle, int starts, PrintStream out) {
        this.warm = warm;
        this.idle = idle;
        this.starts = starts;
        this.out = out;
    }

    /** @throws IllegalStateException when the agents form no cluster, or one does not become ready */
    Footprint of(Variant variant, Path directory) throws IOException, InterruptedException {
        out.printf(
                Locale.ROOT,
                "%s: three agents, %d s idle, %d starts%n",
                variant.label(),
                warm.plus(idle).toSeconds(),
                starts);
        try (TestNetwork network = TestNetwork.create(3);
                Cluster cluster = QuorumVipContender.BALANCED.serving(
                        network,
                        directory,
                        variant.launcher(),
                        variant.javaOptions() + " " + Stops.javaOption(directory))) {
            Thread.sleep(warm);
            List<Double> percent = processorPercent(cluster, cluster.nodes());
            List<AgentProcess> agents =
                    cluster.nodes().stream().map(cluster::agent).toList();
            List<Double> own = agents.stream()
                    .map(agent -> ProcessCost.privateMebibytes(agent.pid()))
                    .toList();
            List<Double> resident = agents.stream()
                    .map(agent -> ProcessCost.residentMegabytes(agent.pid()))
                    .toList();
            List<Double> status = statusMillis(cluster.nodes().getFirst(), variant);
            return new Footprint(
                    variant,
                    own,
                    resident,
                    percent,
                    besideADeadOne(cluster),
                    starts(cluster),
                    status,
                    Stops.in(directory));
        }
    }

    /** Of each of these agents while nothing happens. */
    private List<Double> processorPercent(Cluster cluster, List<Node> nodes) throws InterruptedException {
        List<Duration> before = processorTimes(cluster, nodes);
        long began = System.nanoTime();
        Thread.sleep(idle);
        List<Duration> after = processorTimes(cluster, nodes);
        double seconds = (System.nanoTime() - began) / 1e9;
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> after.get(i).minus(before.get(i)).toMillis() / 10.0 / seconds)
                .toList();
    }

    private static List<Duration> processorTimes(Cluster cluster, List<Node> nodes) {
        return nodes.stream()
                .map(node -> ProcessCost.processorTime(cluster.agent(node).pid()))
                .toList();
    }

    private List<Double> statusMillis(Node node, Variant variant) {
        List<String> command = List.of(
                "env", "JAVA_OPTS=" + variant.javaOptions(), variant.launcher().toString(), "status");
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            long began = System.nanoTime();
            Programs.run(node.namespace().inside(command));
            millis.add((System.nanoTime() - began) / 1e6);
        }
        return millis;
    }

    /** Of the two others while one is dead, some seconds after its death. */
    private List<Double> besideADeadOne(Cluster cluster) throws InterruptedException {
        Node dead = cluster.nodes().getLast();
        cluster.kill(dead);
        Thread.sleep(SETTLED);
        List<Double> percent = processorPercent(
                cluster,
                cluster.nodes().stream().filter(node -> !node.equals(dead)).toList());
        cluster.start(dead);
        if (!cluster.awaitReady(List.of(dead), READY)) {
            throw new IllegalStateException(dead + " did not come back within " + READY + ":\n" + cluster.condition());
        }
        Thread.sleep(SETTLED);
        return percent;
    }

    private List<Double> starts(Cluster cluster) throws InterruptedException {
        Node restarted = cluster.nodes().getLast();
        cluster.keepConnections();
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            AgentProcess before = cluster.agent(restarted);
            before.terminate();
            if (before.awaitEnd(ENDED).isEmpty()) {
                throw new IllegalStateException("the agent on " + restarted + " did not end within " + ENDED);
            }
            Thread.sleep(REST);
            long began = System.nanoTime();
            cluster.start(restarted);
            if (!cluster.rest(restarted).awaitReady(POLL, READY)) {
                throw new IllegalStateException(
                        restarted + " was not ready within " + READY + ":\n" + cluster.condition());
            }
            millis.add((System.nanoTime() - began) / 1e6);
            Thread.sleep(SETTLED);
        }
        return millis;
    }
}
