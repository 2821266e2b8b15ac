package dev.quorumvip.bench.footprint;

import dev.quorumvip.bench.contender.QuorumVipContender;
import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * For each variant, three agents with one VIP. The clusters idle at the same time, and their commands take turns, so that all
 * meet the same machine. Then one agent of each is killed, and restarted several times.
 */
final class FootprintRun {
    private static final Duration READY = Duration.ofSeconds(60);
    private static final Duration ENDED = Duration.ofSeconds(15);
    private static final Duration REST = Duration.ofMillis(1500);

    /**
     * After a start, the agent compiles code and takes a snapshot. After a death, the VIPs move, and the leader retries the dead agent
     * at short intervals for five seconds.
     */
    private static final Duration SETTLED = Duration.ofSeconds(6);

    private static final Duration FIRST = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(2);

    private final Duration warm;
    private final Duration idle;
    private final int commands;
    private final int starts;
    private final PrintStream out;

    /** A variant's cluster, and the times of its commands so far. */
    private record Subject(
            Variant variant,
            Path directory,
            Cluster cluster,
            long beganNanos,
            List<Double> statusMillis,
            List<Double> versionMillis) {
        List<Long> pids() {
            return cluster.nodes().stream()
                    .map(node -> cluster.agent(node).pid())
                    .toList();
        }
    }

    FootprintRun(Duration warm, Duration idle, int commands, int starts, PrintStream out) {
        this.warm = warm;
        this.idle = idle;
        this.commands = commands;
        this.starts = starts;
        this.out = out;
    }

    /** @throws IllegalStateException when the agents form no cluster, or one does not become ready */
    List<Footprint> of(List<Variant> variants, Path directory) throws IOException, InterruptedException {
        return measure(List.of(), variants, directory);
    }

    /** Starts the clusters of the remaining variants, measures all, and removes those clusters. */
    private List<Footprint> measure(List<Subject> started, List<Variant> remaining, Path directory)
            throws IOException, InterruptedException {
        if (remaining.isEmpty()) {
            return measure(started);
        }
        Variant variant = remaining.getFirst();
        Path own = directory.resolve(variant.word());
        out.println(variant.label() + ": starting three agents");
        long began = System.nanoTime();
        try (TestNetwork network = TestNetwork.create(3);
                Cluster cluster = QuorumVipContender.BALANCED.serving(
                        network, own, variant.launcher(), variant.javaOptions() + " " + Stops.javaOption(own))) {
            List<Subject> more = new ArrayList<>(started);
            more.add(new Subject(variant, own, cluster, began, new ArrayList<>(), new ArrayList<>()));
            return measure(more, remaining.subList(1, remaining.size()), directory);
        }
    }

    private List<Footprint> measure(List<Subject> subjects) throws IOException, InterruptedException {
        out.println("idle for " + warm.plus(idle).toSeconds() + " s");
        long warmNanos = System.nanoTime() + warm.toNanos();
        IdentityHashMap<Subject, List<Double>> first = new IdentityHashMap<>();
        for (Subject subject : subjects) {
            first.put(subject, warm.compareTo(FIRST) < 0 ? List.of() : firstSeconds(subject));
        }
        TimeUnit.NANOSECONDS.sleep(warmNanos - System.nanoTime());
        List<Long> pids =
                subjects.stream().flatMap(each -> each.pids().stream()).toList();
        Map<Long, Double> percent = processorPercent(pids);
        Map<Long, Double> own = each(pids, ProcessCost::privateMebibytes);
        Map<Long, Double> resident = each(pids, ProcessCost::residentMegabytes);
        for (int i = 0; i < commands; i++) {
            for (Subject subject : subjects) {
                subject.statusMillis().add(commandMillis(subject, "status"));
                subject.versionMillis().add(commandMillis(subject, "--version"));
            }
        }
        List<Footprint> measured = new ArrayList<>();
        for (Subject subject : subjects) {
            List<Long> agents = subject.pids();
            measured.add(new Footprint(
                    subject.variant(),
                    agents.stream().map(own::get).toList(),
                    agents.stream().map(resident::get).toList(),
                    agents.stream().map(percent::get).toList(),
                    starts == 0 ? List.of() : besideADeadOne(subject),
                    first.getOrDefault(subject, List.of()),
                    starts(subject.cluster()),
                    subject.statusMillis(),
                    subject.versionMillis(),
                    Stops.in(subject.directory())));
        }
        return measured;
    }

    private static List<Double> firstSeconds(Subject subject) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(subject.beganNanos() + FIRST.toNanos() - System.nanoTime());
        return subject.pids().stream()
                .map(pid -> ProcessCost.processorTime(pid).toMillis() / 1e3)
                .toList();
    }

    /** Of each of these processes while nothing happens. */
    private Map<Long, Double> processorPercent(List<Long> pids) throws InterruptedException {
        Map<Long, Duration> before = each(pids, pid -> ProcessCost.processorTime(pid));
        long began = System.nanoTime();
        Thread.sleep(idle);
        long nanos = System.nanoTime() - began;
        return each(
                pids,
                pid -> 100.0
                        * ProcessCost.processorTime(pid).minus(before.get(pid)).toNanos()
                        / nanos);
    }

    private static <T> Map<Long, T> each(List<Long> pids, Function<Long, T> reading) {
        return pids.stream().collect(Collectors.toMap(pid -> pid, reading));
    }

    private static double commandMillis(Subject subject, String argument) {
        Variant variant = subject.variant();
        List<String> command = subject.cluster()
                .nodes()
                .getFirst()
                .namespace()
                .inside(List.of(
                        "env",
                        "JAVA_OPTS=" + variant.javaOptions(),
                        variant.launcher().toString(),
                        argument));
        long began = System.nanoTime();
        Programs.run(command);
        return (System.nanoTime() - began) / 1e6;
    }

    /** Of the two others while one is dead, some seconds after its death. */
    private List<Double> besideADeadOne(Subject subject) throws InterruptedException {
        Cluster cluster = subject.cluster();
        Node dead = cluster.nodes().getLast();
        List<Long> others = subject.pids().subList(0, cluster.nodes().size() - 1);
        cluster.kill(dead);
        Thread.sleep(SETTLED);
        List<Double> percent = List.copyOf(processorPercent(others).values());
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
