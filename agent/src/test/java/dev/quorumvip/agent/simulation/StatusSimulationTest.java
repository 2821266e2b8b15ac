package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.nodes.ReportKind;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.InabilityStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The status is true, and the placement acts on what it shows. The system property {@code simulation.trials} runs more seeds. */
@ExtendWith(NoLogging.class)
class StatusSimulationTest {
    private static final Duration A_WHILE = Duration.ofSeconds(8);

    @Test
    void theStatusIsTrueAfterLastingFaults() {
        int tried = IntStream.rangeClosed(1, Integer.getInteger("simulation.trials", 12))
                .map(seed -> StatusTrial.random(seed).run())
                .sum();
        assertThat(tried).as("sets of failures").isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT_MEMBERS_COUNT_AS_REACHED, 3, CUT_LINK, 1, is not survived",
        "TCP_IS_IGNORED, 3, TCP_FIREWALL, 1, is not survived",
        "DISKS_ARE_ASSUMED, 3, FULL_DISK, 1, is not survived",
        "DISKS_ARE_ASSUMED, 3, HUNG_DISK, 1, is not survived",
        "DISTANCE_IS_IGNORED, 3, DISTANCE, 1, is not survived",
        "SILENCE_COUNTS_AS_CONNECTED, 3, DEAD_SWITCH_PORT, 0, HELD without a finding",
        "A_DEAD_PORT_IS_FORGOTTEN, 5, DEAD_SWITCH_PORT, 0, is not survived"
    })
    void anUntrueStatusIsFoundOut(
            StatusSabotage sabotage, int machines, StatusTrial.Kind kind, int machine, String violation) {
        List<StatusTrial.Fault> faults = List.of(new StatusTrial.Fault(kind, machine, 2));
        assertThatThrownBy(() -> new StatusTrial(machines, 0, faults, sabotage).run())
                .isInstanceOf(UntrueStatusError.class)
                .hasMessageContaining(violation);
        new StatusTrial(3, 0, faults, StatusSabotage.NONE).run();
    }

    @ParameterizedTest(name = "machine {0} leads, restart: {1}")
    @CsvSource({"0, false", "1, false", "2, false", "2, true"})
    void aSecondFailoverAvoidsTheDeadSwitchPort(int leader, boolean restart) {
        CalmCluster cluster = onSeparateSegment(3);
        cluster.prefer(0, List.of());
        cluster.world.segment.failPort(cluster.machine(0));
        cluster.world.time.pass(A_WHILE);
        if (restart) {
            cluster.machine(0).kill();
            cluster.world.restart(cluster.machine(0));
            cluster.world.time.pass(A_WHILE);
        }
        int holder = cluster.holder();
        cluster.world.raft.lead(cluster.machine((holder + leader) % 3).node);
        cluster.machine(holder).kill();

        cluster.world.time.pass(cluster.world.plan.longestPromise().plus(StormPlan.ELECTION.multipliedBy(2)));
        assertThat(cluster.holder()).isEqualTo(3 - holder);
        long grants = cluster.world.grants();
        cluster.world.time.pass(ReportKind.LIFETIME.plus(A_WHILE));
        assertThat(cluster.world.grants()).isEqualTo(grants);
        assertThat(cluster.views())
                .hasSize(2)
                .allSatisfy(view -> assertThat(view.vips().getFirst().unable())
                        .containsExactly(new InabilityStatus(cluster.name(0), "CUT_OFF")));

        cluster.world.segment.repairPorts();
        assertThat(cluster.await(() -> cluster.servesWithout(1, 2)))
                .as("back after the repair")
                .isTrue();
    }

    @Test
    void leadersThatKnowDifferentThingsDoNotMoveTheVipBackAndForth() {
        CalmCluster cluster = onSeparateSegment(3);
        cluster.prefer(0, List.of());
        cluster.world.segment.failPort(cluster.machine(0));
        cluster.world.time.pass(A_WHILE);
        cluster.machine(cluster.holder()).kill();
        cluster.world.time.pass(A_WHILE);
        cluster.machine(0).kill();
        cluster.world.restart(cluster.machine(0));
        cluster.world.raft.lead(cluster.machine(0).node);
        cluster.world.time.pass(A_WHILE.multipliedBy(3));

        long grants = cluster.world.grants();
        cluster.world.time.pass(Duration.ofSeconds(70));
        assertThat(cluster.world.grants()).isEqualTo(grants);
        assertThat(cluster.clientReaches()).isTrue();
    }

    @Test
    void preemptionWorksWhereMembersNeverHearEachOther() {
        CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
        cluster.world.segment.separate();
        cluster.world.machines().forEach(cluster.world.segment::failPort);
        cluster.form(3);
        cluster.prefer(2, List.of());
        assertThat(cluster.await(() -> cluster.servesWithout(0, 1))).isTrue();
    }

    @Test
    void aMachineWithADeadSwitchPortIsTheLastResort() {
        CalmCluster cluster = onSeparateSegment(3);
        cluster.world.segment.failPort(cluster.machine(0));
        cluster.world.time.pass(A_WHILE);
        int holder = cluster.holder();
        cluster.drain(3 - holder);
        cluster.machine(holder).kill();
        cluster.world.time.pass(A_WHILE);
        assertThat(cluster.holder()).isZero();
        assertThat(CalmCluster.findings(cluster.views().getFirst())).contains("VIP_STAYS");

        cluster.world.raft.append(List.of(new Command.DrainMember(cluster.machine(3 - holder).node, false)));
        assertThat(cluster.await(cluster::clientReaches)).isTrue();
    }

    @Test
    void aHolderWithoutAnswersIsInDoubtUntilItGetsSome() {
        CalmCluster cluster = onSeparateSegment(2);
        cluster.world.segment.failPort(cluster.machine(cluster.holder()));
        cluster.world.time.pass(A_WHILE);
        assertThat(CalmCluster.findings(cluster.views().getFirst())).containsExactly("VIP_REACH_UNKNOWN");

        cluster.world.segment.repairPorts();
        cluster.world.time.pass(A_WHILE);
        assertThat(CalmCluster.findings(cluster.views().getFirst())).isEmpty();
    }

    @ParameterizedTest(name = "{0} machines")
    @CsvSource({"3, 1", "5, 2"})
    void aCutLinkBetweenTwoVotersCostsAFailure(int machines, int survived) {
        CalmCluster cluster = onSeparateSegment(machines);
        Duration cut = Duration.ofSeconds(20);
        cluster.world.network.cut(cluster.machine(1), cluster.machine(2), cut);
        cluster.world.network.cut(cluster.machine(2), cluster.machine(1), cut);
        cluster.world.time.pass(Duration.ofSeconds(4));
        assertThat(cluster.statements()).hasSize(machines).allMatch(said -> said.failures() == survived - 1);

        cluster.world.time.pass(cut);
        assertThat(cluster.statements()).hasSize(machines).allMatch(said -> said.failures() == survived);
    }

    @Test
    void aRestartIsNeverTakenForABlockedPort() {
        CalmCluster cluster = onSeparateSegment(3);
        cluster.machine(1).kill();
        cluster.world.time.pass(A_WHILE);
        cluster.world.restart(cluster.machine(1));
        for (int look = 0; look < 80; look++) {
            cluster.world.time.pass(Duration.ofMillis(100));
            assertThat(cluster.views())
                    .allSatisfy(view -> assertThat(view.blockedPorts()).isNullOrEmpty());
        }
        assertThat(cluster.statements()).hasSize(3).allMatch(said -> said.failures() == 1);
    }

    @ParameterizedTest
    @MethodSource("definitionsThatNeedReports")
    void aNewOrChangedVipGoesToThePreferredMachineWhoseReportComesLast(VipDefinition definition) {
        CalmCluster cluster = onSeparateSegment(3);
        for (int preferred = 0; preferred < 3; preferred++) {
            String name = "new" + preferred;
            NodeId node = cluster.machine(preferred).node;
            for (int host : List.of(110, 120)) {
                VipDefinition wanted = VipDefinition.of(VipAddress.parse("10.0.0." + (host + preferred) + "/24"))
                        .on(definition.interfaceChoice())
                        .checked(definition.healthChecks(), NoneHealthyPolicy.RELEASE)
                        .placed(
                                new TreeMap<>(),
                                new TreeMap<>(Map.of(cluster.name(preferred), 150)),
                                new Preemption.Never());
                cluster.world.raft.lag(node, Duration.ofMillis(300));
                cluster.world.raft.append(List.of(new Command.SetVip(name, wanted)));
                cluster.world.time.pass(Duration.ofSeconds(4));
                assertThat(cluster.state().vip(name).orElseThrow().holder()).contains(node);
            }
        }
    }

    static List<VipDefinition> definitionsThatNeedReports() {
        VipDefinition plain = VipDefinition.of(VipAddress.parse("10.0.0.110/24"));
        return List.of(
                plain.on(InterfaceChoice.of(SimulatedKernel.INTERFACE)),
                plain.checked(
                        List.of(new TcpCheck("port", "127.0.0.1", 1, CheckTiming.DEFAULT)), NoneHealthyPolicy.RELEASE));
    }

    @Test
    void aReportThatNeverArrivesDelaysANewVipOnlyBriefly() {
        CalmCluster cluster = onSeparateSegment(3);
        NodeId mute = cluster.machine(1).node;
        cluster.world.network.filter(message -> Optional.of(message)
                .filter(m -> !(m instanceof Message.Abilities report
                        && report.session().node().equals(mute))));
        cluster.world.raft.append(List.of(new Command.SetVip(
                "new",
                definitionsThatNeedReports()
                        .getFirst()
                        .placed(
                                new TreeMap<>(),
                                new TreeMap<>(Map.of(cluster.name(1), 150)),
                                new Preemption.Never()))));
        cluster.world.raft.lead(cluster.machine(2).node);
        cluster.world.time.pass(Duration.ofSeconds(3));
        assertThat(cluster.state().vip("new").orElseThrow().holder())
                .isPresent()
                .isNotEqualTo(Optional.of(mute));
    }

    private static CalmCluster onSeparateSegment(int machines) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, Optional::of);
        cluster.world.segment.separate();
        cluster.form(machines);
        cluster.world.time.pass(A_WHILE);
        return cluster;
    }
}
