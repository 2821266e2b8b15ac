package dev.quorumvip.agent.linux.probe;

import static dev.quorumvip.agent.linux.probe.ScriptedServer.dribble;
import static dev.quorumvip.agent.linux.probe.ScriptedServer.silence;
import static dev.quorumvip.agent.linux.probe.ScriptedServer.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.placement.health.VipHealth;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The monitor with real HTTP checks: after each kind of fault, the state changes exactly once. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class HttpHealthTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Run GOOD = new Run(status(200), LONG);

    /** What the server does in a run, and how long the probe waits for it. */
    record Run(ScriptedServer.Script script, Duration timeout) {}

    private final ScriptedServer server = new ScriptedServer(status(200));
    private final CheckProbes probes = new CheckProbes(InetAddress.getLoopbackAddress(), System::nanoTime);
    private final MonitorBench bench = new MonitorBench(any -> this::run);
    private final HealthCheck check = check(TestChecks.every(Duration.ofMillis(250), 3, 2));
    private volatile Supplier<Run> runs = () -> GOOD;

    private HealthCheck check(CheckTiming timing) {
        return TestChecks.http(server.port()).path("/primary").timing(timing).build();
    }

    private ProbeResult run() throws InterruptedException {
        Run next = runs.get();
        server.script(next.script());
        return probes.probe(check(TestChecks.timeout(next.timeout()))).run();
    }

    @AfterEach
    void close() throws IOException {
        bench.close();
        probes.close();
        server.close();
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                arguments(new Run(status(500), LONG), "web: HTTP 500, 3 times in a row"),
                arguments(new Run(status(503), LONG), "web: HTTP 503, 3 times in a row"),
                arguments(
                        new Run(status(302, "Location: http://leader:8008/"), LONG),
                        "web: redirect to http://leader:8008/: HTTP 302, 3 times in a row"),
                arguments(new Run(silence(), SHORT), "web: no answer within 50 ms, 3 times in a row"),
                arguments(
                        new Run(
                                dribble("HTTP/1.1 200 OK\r\nContent-Length: 5000\r\n\r\n" + " ".repeat(5_000), 5),
                                SHORT),
                        "web: no answer within 50 ms, 3 times in a row"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("faults")
    void changesOnceAndBackOnce(Run fault, String reason) throws Exception {
        bench.update(Map.of("db", List.of(check)));
        assertThat(bench.next()).isEqualTo(passing(VipHealth.UNKNOWN));
        runs = () -> fault;
        assertThat(bench.next()).isEqualTo(failing(reason));
        awaitCounted(3);
        runs = () -> GOOD;
        assertThat(bench.next()).isEqualTo(passing(VipHealth.FAILING));
        awaitCounted(3);
        bench.assertNoMore();
    }

    @Test
    void changesOnceIfTheServerRefusesConnections() throws Exception {
        bench.update(Map.of("db", List.of(check)));
        assertThat(bench.next()).isEqualTo(passing(VipHealth.UNKNOWN));
        server.refuse();
        assertThat(bench.next()).isEqualTo(failing("web: connection refused, 3 times in a row"));
        awaitCounted(3);
        server.listenAgain();
        assertThat(bench.next()).isEqualTo(passing(VipHealth.FAILING));
        awaitCounted(3);
        bench.assertNoMore();
    }

    @Test
    void doesNotChangeAfterFewerFailuresThanTheThreshold() throws Exception {
        Run bad = new Run(status(500), LONG);
        Queue<Run> script = new ConcurrentLinkedQueue<>(List.of(GOOD, GOOD, bad, bad, GOOD, bad, bad, GOOD, bad, bad));
        runs = () -> Objects.requireNonNullElse(script.poll(), GOOD);

        bench.update(Map.of("db", List.of(check)));

        assertThat(bench.next()).isEqualTo(passing(VipHealth.UNKNOWN));
        bench.awaitCounted(12);
        bench.assertNoMore();
        assertThat(bench.report("db").checks().getFirst().failed()).isEqualTo(6);
    }

    /** Waits for this many further results. */
    private void awaitCounted(int more) {
        bench.awaitCounted(bench.counted.get() + more);
    }

    private static VipChange passing(VipHealth before) {
        return new VipChange("db", before, VipHealth.PASSING, "web: HTTP 200, 2 times in a row");
    }

    private static VipChange failing(String reason) {
        return new VipChange("db", VipHealth.PASSING, VipHealth.FAILING, reason);
    }
}
