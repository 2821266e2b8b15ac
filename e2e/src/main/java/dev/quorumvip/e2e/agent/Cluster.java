package dev.quorumvip.e2e.agent;

import dev.quorumvip.e2e.fault.Services;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A network with an agent on each node, or on some. Everything the agents write is under one directory: {@code NODE/}
 * is a node's data, {@code NODE.log} its agent's output through all lives.
 */
public final class Cluster implements Services, AutoCloseable {
    /** Ends a test that waits in vain. It is no measure of speed. */
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    /** Of a cluster that was not told otherwise. */
    private static final int MOST_VOTERS = 5;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(200);
    private static final int LAST_LINES = 12;

    private final TestNetwork network;
    private final Path directory;
    private final Path secret;
    private final Map<Node, AgentProcess> agents = new HashMap<>();
    private final Map<Node, StartOptions> options = new HashMap<>();
    private final Map<Node, Path> launchers = new HashMap<>();
    private String javaOptions = "";
    private String[] common = {};
    private Optional<SSLContext> tls = Optional.empty();
    private Optional<KeptConnections> kept = Optional.empty();

    private Cluster(TestNetwork network, Path directory, Path secret) {
        this.network = network;
        this.directory = directory;
        this.secret = secret;
    }

    /**
     * One without agents yet.
     *
     * @param directory is made; what an earlier run left in it is removed
     */
    public static Cluster on(TestNetwork network, Path directory) throws IOException {
        deleteTree(directory);
        Files.createDirectories(directory);
        Path secret = directory.resolve("cluster.secret");
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Files.createFile(secret, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(secret, HexFormat.of().formatHex(key) + "\n");
        return new Cluster(network, directory, secret);
    }

    /**
     * A cluster for a test whose subject is not the lease. Its lease outlasts the pauses of a busy machine, so only the
     * test's own faults move a VIP.
     *
     * @param name of its directory under {@code target/e2e}
     */
    public static Cluster withLongLease(TestNetwork network, String name) throws IOException {
        return withLongLease(network, Path.of("target", "e2e", name).toAbsolutePath());
    }

    /** The same in any directory. */
    public static Cluster withLongLease(TestNetwork network, Path directory) throws IOException {
        Cluster cluster = on(network, directory);
        cluster.common = new String[] {"--failover-profile", "conservative"};
        return cluster;
    }

    /** For the agents configured from now on: the lease that users get by default. */
    public void useDefaultLease() {
        common = new String[0];
    }

    @Override
    public TestNetwork network() {
        return network;
    }

    public List<Node> nodes() {
        return network.nodes();
    }

    public Path directory() {
        return directory;
    }

    public Path dataDir(Node node) {
        return directory.resolve(node.name());
    }

    public Path log(Node node) {
        return directory.resolve(node.name() + ".log");
    }

    /** The options of an agent that founds a cluster alone on this node. */
    public StartOptions optionsAlone(Node node) {
        return StartOptions.alone(node, dataDir(node), secret).with(common);
    }

    /** Starts agents on these nodes that found the cluster together. */
    public void found(List<Node> founders, String... more) {
        for (Node node : founders) {
            start(node, optionsAlone(node).foundedBy(founders).with(more));
        }
    }

    /** For the agents started from now on: more options of their JVM. */
    public void javaOptions(String more) {
        javaOptions = more;
    }

    /** For the agents started on this node from now on: another installation's launcher. */
    public void install(Node node, Path launcher) {
        launchers.put(node, launcher);
    }

    /** The launcher that starts the node's agents. */
    public Path launcher(Node node) {
        return launchers.getOrDefault(node, Launcher.path());
    }

    public AgentProcess start(Node node, StartOptions chosen) {
        options.put(node, chosen);
        return start(node);
    }

    /** Starts the node's agent as it was started last. */
    public AgentProcess start(Node node) {
        StartOptions chosen = options.get(node);
        if (chosen == null) {
            throw new IllegalStateException("no agent was ever started on " + node);
        }
        AgentProcess running = agents.get(node);
        if (running != null && running.isAlive()) {
            throw new IllegalStateException("the agent on " + node + " runs already");
        }
        AgentProcess agent = AgentProcess.start(node, launcher(node), chosen, javaOptions, log(node));
        agents.put(node, agent);
        return agent;
    }

    @Override
    public AgentProcess service(Node node) {
        return agent(node);
    }

    /** The node's present or last agent. */
    public AgentProcess agent(Node node) {
        return Optional.ofNullable(agents.get(node))
                .orElseThrow(() -> new IllegalStateException("no agent on " + node));
    }

    @Override
    public void restart(Node node) {
        start(node);
    }

    public boolean runs(Node node) {
        AgentProcess agent = agents.get(node);
        return agent != null && agent.isAlive();
    }

    /** The nodes whose agents run, stopped by SIGSTOP or not. */
    public List<Node> running() {
        return nodes().stream().filter(this::runs).toList();
    }

    /**
     * Switches REST calls to HTTPS, with the client certificate in {@code caller}. Reads share one connection to each
     * agent, so a test of the TLS handshake must open its own.
     */
    public void askAs(SSLContext caller) {
        tls = Optional.of(caller);
        keepConnections();
    }

    /** From now on reads share one connection to each agent. */
    public void keepConnections() {
        kept = Optional.of(new KeptConnections());
    }

    public AgentRest rest(Node node) {
        return new AgentRest(node, tls, kept);
    }

    /** Runs {@code bin/quorumvip} on a node to its end. */
    public Programs.Outcome cli(Node node, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Launcher.path().toString()));
        command.addAll(List.of(arguments));
        return node.namespace().attempt(command, PATIENCE);
    }

    /** The node that leads, in the eyes of the first agent that answers; empty if it knows of none. */
    public Optional<Node> leader() {
        for (Node node : nodes()) {
            Optional<String> name = rest(node)
                    .tryGet("/v1/status")
                    .map(reply -> reply.json().path("leader").path("name").asText());
            if (name.isPresent()) {
                return nodes().stream()
                        .filter(each -> each.name().equals(name.get()))
                        .findFirst();
            }
        }
        return Optional.empty();
    }

    public Optional<Node> nodeOf(NodeMac mac) {
        return network.nodeOf(mac);
    }

    /** The name of the node with that address, or the address. */
    public String nameOf(NodeMac mac) {
        return nodeOf(mac).map(Node::name).orElse(mac.toString());
    }

    /** Waits until each of these agents says that it is ready to take a VIP; false when one was not in time. */
    public boolean awaitReady(List<Node> expected, Duration limit) {
        return await(limit, () -> expected.stream().allMatch(node -> rest(node).ready()));
    }

    /** Waits until this many members are voters, in the eyes of {@code witness}; false when they were not in time. */
    public boolean awaitVoters(int count, Node witness, Duration limit) {
        return await(limit, () -> rest(witness).voters().size() == count);
    }

    /**
     * Waits until agents that were started together are ready, and as many of them voters as there will be; false when they
     * were not in time.
     */
    public boolean awaitFounded(Duration limit) {
        long start = System.nanoTime();
        int odd = (nodes().size() - 1) / 2 * 2 + 1;
        return awaitReady(nodes(), limit)
                && awaitVoters(
                        Math.min(odd, MOST_VOTERS), nodes().getFirst(), limit.minusNanos(System.nanoTime() - start));
    }

    /** Waits for the condition, and fails with the state of the agents if it does not come true. */
    public void awaitTrue(String what, BooleanSupplier condition) {
        if (!await(PATIENCE, condition)) {
            throw new AssertionError("not within %s: %s%n%s".formatted(PATIENCE, what, condition()));
        }
    }

    /** As {@link #awaitTrue}, and returns what was found. A second look might find nothing again. */
    public <T> T awaitPresent(String what, Supplier<Optional<T>> look) {
        return firstPresent(PATIENCE, look)
                .orElseThrow(() -> new AssertionError("not within %s: %s%n%s".formatted(PATIENCE, what, condition())));
    }

    /** Sends a request until it gets another answer than 503, as during an election. */
    public HttpReply awaitReply(String what, Supplier<HttpReply> request) {
        return awaitPresent(what, () -> Optional.of(request.get()).filter(answer -> answer.status() != 503));
    }

    /** As {@link #awaitReply}, and fails unless the answer is 202. */
    public void awaitAccepted(Supplier<HttpReply> write) {
        HttpReply reply = awaitReply("the cluster answers a write", write);
        if (reply.status() != 202) {
            throw new AssertionError("a write was refused: " + reply);
        }
    }

    /** Looks again and again, and returns the first thing found; empty when there was none within {@code limit}. */
    public static <T> Optional<T> firstPresent(Duration limit, Supplier<Optional<T>> look) {
        List<T> found = new ArrayList<>();
        await(limit, () -> look.get().map(found::add).isPresent());
        return found.stream().findFirst();
    }

    /**
     * Asks again and again; false when the answer was still no after {@code limit}. What takes long is asked for less often: agents
     * that start have better things to do than to answer.
     */
    public static boolean await(Duration limit, BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long elapsed = System.nanoTime() - begun;
            if (elapsed >= limit.toNanos()) {
                return false;
            }
            try {
                TimeUnit.NANOSECONDS.sleep(Math.clamp(elapsed / 10, FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
        return true;
    }

    /**
     * What a person would look at first when something did not come to pass: of each node whether its agent runs,
     * whether it is ready and if not why, and the end of its log.
     */
    public String condition() {
        StringBuilder text = new StringBuilder();
        for (Node node : nodes()) {
            text.append(node).append(runs(node) ? ": runs" : ": does not run");
            rest(node)
                    .tryGet("/readyz")
                    .ifPresentOrElse(
                            reply -> text.append(", ").append(reply.body()), () -> text.append(", does not answer"));
            text.append('\n');
            lastLines(log(node)).forEach(line -> text.append("  ").append(line).append('\n'));
        }
        return text.toString();
    }

    /** The end of a log; nothing if there is none. */
    public static List<String> lastLines(Path log) {
        try {
            List<String> all = Files.readAllLines(log);
            return all.subList(Math.max(0, all.size() - LAST_LINES), all.size());
        } catch (IOException none) {
            return List.of();
        }
    }

    /** The size of a node's data directory, in bytes. */
    public long dataBytes(Node node) {
        Path data = dataDir(node);
        if (!Files.isDirectory(data)) {
            return 0;
        }
        try (var files = Files.walk(data)) {
            return files.mapToLong(Cluster::sizeIfStillThere).sum();
        } catch (IOException | UncheckedIOException e) {
            // A log segment was purged while it was walked over; the next look will be whole.
            return 0;
        }
    }

    private static long sizeIfStillThere(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (IOException purgedMeanwhile) {
            return 0;
        }
    }

    /** Removes all that the node's agent knew. */
    public void wipe(Node node) {
        if (runs(node)) {
            throw new IllegalStateException("the agent on " + node + " still runs");
        }
        try {
            deleteTree(dataDir(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes a directory with all that is in it; one that is not there is fine. */
    public static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (var files = Files.walk(root)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Kills all agents, and leaves the network. The directory stays, with the logs. */
    public void killAll() {
        agents.values().forEach(AgentProcess::kill);
        kept.ifPresent(KeptConnections::close);
    }

    /** Kills all agents, and removes the network. */
    @Override
    public void close() {
        killAll();
        network.close();
    }
}
