package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.membership.MembershipController;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.ControlPlaneVip;
import dev.quorumvip.api.MemberLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any majority of a control plane's machines serves. They are machines 0 to 2; the others are workers, which need the VIP. */
@ExtendWith(NoLogging.class)
class ControlPlaneVotesSimulationTest {
    private static final int[] CONTROL_PLANE = {0, 1, 2};
    private static final VipAddress API_SERVER = VipAddress.parse("10.0.0.201/24");
    private static final Duration LONG_REBOOT = MembershipController.LOST_AFTER.multipliedBy(2);

    @ParameterizedTest(name = "machine {0} stays off")
    @ValueSource(ints = {0, 1, 2})
    void twoMachinesServeAfterARebootAndAPowerCut(int off) {
        assertThat(servesAfterRebootAndPowerCut(withWorkers(true), off)).isTrue();
    }

    @Test
    void withoutTheLabelTheyWaitForTheWorkers() {
        assertThat(servesAfterRebootAndPowerCut(withWorkers(false), 0)).isFalse();
    }

    private static boolean servesAfterRebootAndPowerCut(CalmCluster cluster, int off) {
        cluster.stop(2);
        cluster.world.time.pass(LONG_REBOOT);
        cluster.world.restart(cluster.machine(2));
        cluster.awaitRest();
        cluster.world.machines().forEach(SimulatedMachine::kill);
        bootTwo(cluster, off);
        return cluster.comesToServeWithout();
    }

    @Test
    void noWorkerEverGetsAVote() {
        CalmCluster cluster = controlPlane(6);
        VoterSetVersion first = cluster.state().voters().orElseThrow().version();

        cluster.join(3, 5);
        cluster.awaitRest();
        cluster.drain(1);
        cluster.machine(2).kill();
        cluster.world.time.pass(LONG_REBOOT);

        assertThat(cluster.state().voters().orElseThrow().version()).isEqualTo(first);
        assertThat(voters(cluster)).isEqualTo(nodes(cluster, CONTROL_PLANE));
    }

    @Test
    void aSingleMachineWithWorkersIsAdvisedToGrowTheControlPlane() {
        CalmCluster cluster = new CalmCluster(4, FailoverProfile.BALANCED, Optional::of);
        cluster.form(1);
        label(cluster, 0);
        cluster.join(1, 3);
        cluster.awaitRest();

        assertThat(cluster.statements()).isNotEmpty().allSatisfy(tolerance -> {
            assertThat(tolerance.failures()).isZero();
            assertThat(tolerance.advice()).contains("control-plane machines");
        });
    }

    @ParameterizedTest(name = "a machine is off: {0}")
    @ValueSource(booleans = {false, true})
    void aClusterInWhichWorkersVoteCorrectsItself(boolean oneIsOff) {
        CalmCluster cluster = withWorkers(false);
        assertThat(voters(cluster)).hasSize(5);
        if (oneIsOff) {
            cluster.machine(2).kill();
        }

        label(cluster, CONTROL_PLANE);

        assertThat(cluster.await(() -> voters(cluster).equals(nodes(cluster, CONTROL_PLANE))))
                .isTrue();
        cluster.world.time.pass(LONG_REBOOT);
        assertThat(voters(cluster)).isEqualTo(nodes(cluster, CONTROL_PLANE));
        assertThat(cluster.comesToServeWithout()).isTrue();
    }

    @ParameterizedTest(name = "machine {0} stays off")
    @ValueSource(ints = {0, 1, 2})
    void twoMachinesServeAfterAllWereShutDownInTurn(int off) {
        CalmCluster cluster = withApiServerVip();
        for (int number : CONTROL_PLANE) {
            cluster.drain(number);
            cluster.world.time.pass(Duration.ofSeconds(1));
            cluster.stop(number);
        }
        assertThat(voters(cluster)).isEqualTo(nodes(cluster, CONTROL_PLANE));

        bootTwo(cluster, off);

        assertThat(cluster.await(() -> servesApiServerVip(cluster))).isTrue();
        long transitions =
                cluster.state().vip(ControlPlaneVip.NAME).orElseThrow().transitions();
        cluster.world.time.pass(LONG_REBOOT);
        assertThat(cluster.state().vip(ControlPlaneVip.NAME).orElseThrow().transitions())
                .as("it does not move between drained members")
                .isEqualTo(transitions);
        assertThat(cluster.servesWithout()).as("another VIP").isFalse();
    }

    @ParameterizedTest(name = "the value becomes ''{0}''")
    @ValueSource(strings = {"false", ""})
    void votesLeaveWorkersWhoseLabelIsCorrected(String value) {
        CalmCluster cluster = withWorkers(true);
        label(cluster, 3, 4);
        cluster.awaitRest();
        assertThat(cluster.voters()).hasSize(5);

        cluster.label(MemberLabels.CONTROL_PLANE, value, 3, 4);
        cluster.awaitRest();

        assertThat(cluster.voters()).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(servesAfterRebootAndPowerCut(cluster, 0)).isTrue();
    }

    @ParameterizedTest(name = "machine {0} fails")
    @ValueSource(ints = {0, 1, 2})
    void twoMachinesAndAWitnessSurviveAFailure(int lost) {
        CalmCluster cluster = twoMachinesAndTwoWorkers();

        cluster.label(MemberLabels.WITNESS, "true", 2);
        cluster.awaitRest();

        assertThat(cluster.voters()).containsExactlyInAnyOrder(0, 1, 2);
        cluster.machine(lost).kill();
        assertThat(cluster.comesToServeWithout(lost)).isTrue();
    }

    /** Operators before 0.5.0 copy every label of a Node to its member. */
    @Test
    void aWorkerThatCallsItselfAWitnessGetsNoVote() {
        CalmCluster cluster = twoMachinesAndTwoWorkers();

        cluster.world.raft.append(List.of(new Command.LabelMember(
                cluster.machine(2).node,
                new TreeMap<>(Map.of(MemberLabels.WITNESS, "true", MemberLabels.NODE, "true")))));
        cluster.world.time.pass(LONG_REBOOT);

        assertThat(cluster.voters()).containsExactly(0);
    }

    private static CalmCluster twoMachinesAndTwoWorkers() {
        CalmCluster cluster = new CalmCluster(4, FailoverProfile.BALANCED, Optional::of);
        cluster.form(2);
        label(cluster, 0, 1);
        cluster.join(2, 3);
        cluster.awaitRest();
        return cluster;
    }

    private static CalmCluster withApiServerVip() {
        CalmCluster cluster = controlPlane(3);
        cluster.world.raft.append(List.of(new Command.SetVip(ControlPlaneVip.NAME, VipDefinition.of(API_SERVER))));
        assertThat(cluster.await(() -> servesApiServerVip(cluster))).isTrue();
        return cluster;
    }

    private static boolean servesApiServerVip(CalmCluster cluster) {
        return cluster.world.machines().stream().anyMatch(machine -> machine.kernel.serves(API_SERVER.ip()));
    }

    private static void bootTwo(CalmCluster cluster, int off) {
        cluster.world.time.pass(Duration.ofSeconds(5));
        IntStream.of(CONTROL_PLANE)
                .filter(number -> number != off)
                .forEach(number -> cluster.world.restart(cluster.machine(number)));
    }

    private static CalmCluster controlPlane(int machines) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, Optional::of);
        cluster.form(3);
        label(cluster, CONTROL_PLANE);
        return cluster;
    }

    private static CalmCluster withWorkers(boolean labelled) {
        CalmCluster cluster = new CalmCluster(6, FailoverProfile.BALANCED, Optional::of);
        cluster.form(3);
        if (labelled) {
            label(cluster, CONTROL_PLANE);
        }
        cluster.join(3, 5);
        cluster.awaitRest();
        return cluster;
    }

    private static void label(CalmCluster cluster, int... machines) {
        cluster.label(MemberLabels.CONTROL_PLANE, "true", machines);
    }

    private static Set<NodeId> voters(CalmCluster cluster) {
        return cluster.state().voters().orElseThrow().members().keySet();
    }

    private static Set<NodeId> nodes(CalmCluster cluster, int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> cluster.machine(number).node)
                .collect(Collectors.toSet());
    }
}
