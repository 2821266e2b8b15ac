package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.simulation.KernelFaults.Adapter;
import dev.quorumvip.agent.simulation.KernelFaults.Mode;
import dev.quorumvip.agent.simulation.KernelTrial.Fault;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Machines whose kernel half works. The system property {@code simulation.trials} runs more seeds. */
@ExtendWith(NoLogging.class)
class KernelFaultSimulationTest {
    private static final Duration SHOWS_WITHIN = Duration.ofSeconds(30);

    /** Each fault on the holder and on the first standby. */
    static Stream<Fault> faults() {
        return Stream.of(0, 1)
                .flatMap(machine -> Stream.of(Adapter.values())
                        .flatMap(adapter -> Stream.of(Mode.values())
                                .map(mode -> new Fault(
                                        machine,
                                        adapter,
                                        mode,
                                        machine == 0 ? AddressFamily.IPV6 : AddressFamily.IPV4))));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theVipsAreServedAndTheStatusIsTrueAfterOneFault(Fault fault) {
        int tried = new KernelTrial(3, List.of(fault), KernelSabotage.NONE).run();
        assertThat(tried).as("sets of failures").isGreaterThanOrEqualTo(fault.stalls() ? 0 : 1);
    }

    @Test
    void theVipsAreServedAndTheStatusIsTrueAfterSeveralFaults() {
        int tried = IntStream.rangeClosed(1, Integer.getInteger("simulation.trials", 6))
                .map(seed -> KernelTrial.random(seed).run())
                .sum();
        assertThat(tried).as("sets of failures").isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "GATES_ARE_NOT_REHEARSED, GATES, FAILS, 1, 2, is not survived",
        "ADDRESSES_ARE_NOT_REHEARSED, ADDRESSES, FAILS, 1, 2, is not survived",
        "FRAMES_ARE_NOT_REHEARSED, FRAMES, FAILS, 1, 2, is not survived",
        "SENDING_WAITS, FRAMES, HANGS, 1, 1, costs the cluster a vote",
        "FAMILIES_FAIL_TOGETHER, GATES, FAILS, 0, 0, four was interrupted"
    })
    void theFormerRulesAreFoundOut(
            KernelSabotage sabotage, Adapter adapter, Mode mode, int first, int last, String violation) {
        List<Fault> faults = IntStream.rangeClosed(first, last)
                .mapToObj(machine -> new Fault(machine, adapter, mode, AddressFamily.IPV6))
                .toList();
        assertThatThrownBy(() -> new KernelTrial(3, faults, sabotage).run())
                .isInstanceOf(UntrueStatusError.class)
                .hasMessageContaining(violation);
        new KernelTrial(3, faults, KernelSabotage.NONE).run();
    }

    @Test
    void standbysThatCanServeNothingCountAgainAfterTheRepair() {
        CalmCluster cluster = formed();
        List<KernelFaults> standbys = List.of(cluster.machine(1).kernel.faults, cluster.machine(2).kernel.faults);
        standbys.forEach(faults -> faults.cause(Adapter.GATES, Mode.FAILS, AddressFamily.IPV4));
        cluster.world.time.pass(SHOWS_WITHIN);
        assertThat(cluster.statements()).hasSize(3).allMatch(said -> said.failures() == 0);
        assertThat(sinceRehearsal(cluster, 1)).isGreaterThanOrEqualTo(SHOWS_WITHIN);

        standbys.forEach(KernelFaults::repair);
        cluster.world.time.pass(SHOWS_WITHIN);
        assertThat(cluster.statements()).hasSize(3).allMatch(said -> said.failures() == 1);
        assertThat(sinceRehearsal(cluster, 1)).isLessThan(SHOWS_WITHIN);
    }

    @Test
    void oneFailedTryChangesNothing() {
        CalmCluster cluster = formed();
        KernelFaults faults = cluster.machine(1).kernel.faults;
        cluster.await(() -> sinceRehearsal(cluster, 1).toMillis() >= 9_800);
        faults.cause(Adapter.ADDRESSES, Mode.FAILS, AddressFamily.IPV4);
        cluster.await(() -> sinceRehearsal(cluster, 1).toMillis() >= 10_100, Duration.ofMillis(10));
        faults.repair();
        for (int look = 0; look < 100; look++) {
            cluster.world.time.pass(Duration.ofMillis(20));
            assertThat(cluster.views())
                    .allSatisfy(
                            view -> assertThat(view.vips().getFirst().unable()).isEmpty());
        }
        assertThat(sinceRehearsal(cluster, 1)).as("the second try has passed").isLessThan(Duration.ofSeconds(2));
    }

    private static CalmCluster formed() {
        CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
        cluster.form(3);
        cluster.world.time.pass(Duration.ofSeconds(8));
        return cluster;
    }

    private static Duration sinceRehearsal(CalmCluster cluster, int number) {
        SimulatedMachine machine = cluster.machine(number);
        long at = Objects.requireNonNull(machine.life())
                .member()
                .orElseThrow()
                .holder()
                .lastRehearsal()
                .orElseThrow();
        return Duration.ofNanos(machine.clock() - at);
    }
}
