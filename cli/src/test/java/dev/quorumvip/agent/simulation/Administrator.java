package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.net.rest.RecoveryPlane;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.api.Finding;
import dev.quorumvip.cli.ScriptedUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code quorumvip status} on a simulated machine, and follows its advice. The command line and the REST server are real. A
 * request runs the simulation while the test waits for the answer, so only one thread runs it at a time.
 *
 * <p>{@code CatalogueTest} looks for calls of {@link #awaitFinding} and {@link #followAdvice}.
 */
final class Administrator implements AutoCloseable {
    /** The virtual time between two requests of a command that polls. */
    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(500);

    /** What the administrator does in an editor. */
    UnaryOperator<String> edit = text -> text;

    /** Runs after each request, before the command gets the answer. */
    volatile Runnable afterRequest = () -> {};

    private final AdministeredCluster cluster;
    private final Path directory;
    private final RunningServer server;
    private SimulatedMachine at;

    /** @param directory for the machines' files */
    Administrator(AdministeredCluster cluster, Path directory) {
        this.cluster = cluster;
        this.directory = directory;
        this.at = cluster.world.machines().getFirst();
        this.server = new RunningServer(forward(ControlPlane.class, this::plane));
    }

    /** Waits for a finding, and checks that {@code status} prints it. */
    Finding awaitFinding(SimulatedMachine machine, FindingCode code) {
        return awaitFinding(machine, code, any -> true);
    }

    Finding awaitFinding(SimulatedMachine machine, FindingCode code, Predicate<Finding> which) {
        AtomicReference<Optional<Finding>> seen = new AtomicReference<>(Optional.empty());
        boolean found = cluster.await(
                () -> {
                    seen.set(findings(machine).stream()
                            .filter(code::matches)
                            .filter(which)
                            .findFirst());
                    return seen.get().isPresent();
                },
                AdministeredCluster.LOOK,
                AdministeredCluster.PATIENCE);
        assertThat(found)
                .as(() -> "no such " + code + " among " + findings(machine))
                .isTrue();
        Finding finding = seen.get().orElseThrow();
        assertThat(type(machine, "quorumvip status")).contains(finding.cause(), finding.nextStep());
        return finding;
    }

    /** Runs the recommended command that begins with {@code start} as printed, and waits until the finding has gone. */
    void followAdvice(SimulatedMachine machine, FindingCode code, String start) {
        type(machine, recommended(machine, code, start));
        awaitGone(machine, code);
    }

    /** The same for advice that has further steps after its command. */
    void followAdvice(SimulatedMachine machine, FindingCode code, String start, Steps steps) {
        String command = recommended(machine, code, start);
        steps.take(command);
        awaitGone(machine, code);
    }

    @FunctionalInterface
    interface Steps {
        void take(String command);
    }

    private String recommended(SimulatedMachine machine, FindingCode code, String start) {
        Pattern quoted = Pattern.compile("'(" + Pattern.quote(start) + "[^']*)'");
        Matcher command = quoted.matcher(awaitFinding(
                        machine, code, found -> quoted.matcher(found.nextStep()).find())
                .nextStep());
        return command.results().findFirst().orElseThrow().group(1);
    }

    void awaitGone(SimulatedMachine machine, FindingCode code) {
        boolean gone = cluster.await(
                () -> findings(machine).stream().noneMatch(code::matches),
                AdministeredCluster.LOOK,
                AdministeredCluster.PATIENCE);
        assertThat(gone).as(() -> code + " stays among " + findings(machine)).isTrue();
    }

    List<Finding> findings(SimulatedMachine machine) {
        at = machine;
        return Objects.requireNonNull(plane().status().findings());
    }

    /** Runs a command on a machine, and returns its output. Programs other than {@code quorumvip} are simulated. */
    String type(SimulatedMachine machine, String line) {
        at = machine;
        if (line.startsWith("quorumvip ")) {
            return userOn(machine).type(line);
        } else if (line.startsWith("sysctl -w ")) {
            String[] setting = line.substring("sysctl -w ".length()).split("=", 2);
            write(root(machine).resolve("proc/sys/" + setting[0].replace('.', '/')), setting[1]);
        } else {
            assertThat(line).isEqualTo("systemctl restart quorumvip");
            restart(machine);
        }
        return "";
    }

    ScriptedUser userOn(SimulatedMachine machine) {
        at = machine;
        return new ScriptedUser(server.hostPort(), root(machine).resolve("data"), edit);
    }

    void restart(SimulatedMachine machine) {
        stop(machine);
        cluster.start(machine);
        cluster.expect(
                "it is ready",
                () -> cluster.node(machine)
                        .filter(node -> node.controlPlane().ready().ready())
                        .isPresent());
    }

    void stop(SimulatedMachine machine) {
        machine.terminate();
        cluster.expect("it has stopped", () -> !machine.runs());
    }

    /** The command resets a real directory. The simulated disk, which the agent uses, follows. */
    void reset(SimulatedMachine machine, String command) {
        DataDirectory.open(root(machine).resolve("data"), new Random(1), InstantSource.system())
                .close();
        type(machine, command);
        cluster.reset(machine);
    }

    /** The root of the machine's file system. */
    Path root(SimulatedMachine machine) {
        return directory.resolve("n" + machine.number);
    }

    static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ControlPlane plane() {
        cluster.expect("an agent runs on " + at, () -> cluster.node(at).isPresent());
        return cluster.node(at).orElseThrow().controlPlane();
    }

    /** Passes each call to the agent that runs by then. */
    private <T> T forward(Class<T> type, Supplier<T> target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getReturnType() == RecoveryPlane.class) {
                        return forward(RecoveryPlane.class, () -> plane().recovery());
                    }
                    try {
                        Object answer = method.invoke(target.get(), arguments);
                        return answer;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } finally {
                        cluster.world.time.pass(BETWEEN_REQUESTS);
                        afterRequest.run();
                    }
                }));
    }

    @Override
    public void close() {
        server.close();
    }
}
