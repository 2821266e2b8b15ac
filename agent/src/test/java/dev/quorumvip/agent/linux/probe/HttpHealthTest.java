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
import dev.quorumvip.agent.placement.health.VipHealth;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
    /** Also the timeout, so that good checks do not fail on a busy machine. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final ScriptedServer server = new ScriptedServer(status(200));
    private final CheckProbes probes = new CheckProbes(InetAddress.getLoopbackAddress(), System::nanoTime);
    private final MonitorBench bench = new MonitorBench(probes::probe);
    private final HealthCheck check = check(TestChecks.every(INTERVAL, 3, 2));

    private HealthCheck check(CheckTiming timing) {
        return TestChecks.http(server.port()).path("/primary").timing(timing).build();
    }

    /** The first request of a process takes longer than the others may. */
    @BeforeEach
    void warmUp() throws InterruptedException {
        probes.probe(check(TestChecks.timeout(Duration.ofSeconds(30)))).run();
    }

    @AfterEach
    void close() throws IOException {
        bench.close();
        probes.close();
        server.close();
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                arguments(status(500), "web: HTTP 500, 3 times in a row"),
                arguments(status(503), "web: HTTP 503, 3 times in a row"),
                arguments(
                        status(302, "Location: http://leader:8008/"),
                        "web: redirect to http://leader:8008/: HTTP 302, 3 times in a row"),
                arguments(silence(), "web: no answer within 500 ms, 3 times in a row"),
                arguments(
                        dribble("HTTP/1.1 200 OK\r\nContent-Length: 500\r\n\r\n" + " ".repeat(500), 5),
                        "web: no answer within 500 ms, 3 times in a row"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("faults")
    void changesOnceAndBackOnce(ScriptedServer.Script fault, String reason) throws Exception {
        bench.update(Map.of("db", List.of(check)));
        assertThat(bench.next()).isEqualTo(passing(VipHealth.UNKNOWN));
        server.script(fault);
        assertThat(bench.next()).isEqualTo(failing(reason));
        awaitCounted(3);
        server.script(status(200));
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
        // One late answer more would be too many failures.
        bench.update(Map.of("db", List.of(check(TestChecks.every(Duration.ofSeconds(1), 3, 2)))));
        assertThat(bench.next()).isEqualTo(passing(VipHealth.UNKNOWN));
        for (int round = 0; round < 3; round++) {
            int[] served = {0};
            // Each connection is served by a thread of its own, one after the other.
            server.script(socket -> {
                synchronized (served) {
                    status(++served[0] <= 2 ? 500 : 200).play(socket);
                }
            });
            awaitCounted(4);
        }
        bench.assertNoMore();
        assertThat(bench.report("db").checks().getFirst().failed()).isBetween(6L, 8L);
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
