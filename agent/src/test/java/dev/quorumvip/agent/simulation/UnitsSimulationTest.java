package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.UnitClaims;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.agent.testkit.NoLogging;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link SimulatedUnits} fails each of these tests as soon as a unit runs on two machines. */
@ExtendWith(NoLogging.class)
class UnitsSimulationTest {
    private static final String VIP = VipWishes.name(0);
    private static final String UNIT = "dhcp.service";
    private static final Duration LONG = Duration.ofSeconds(12);
    private static final Duration SHORT = UnitGroup.SHORTEST_STOP_TIME;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final VipAddress OTHER = VipAddress.parse("10.0.0.77/24");
    private static final Duration STORM = Duration.ofSeconds(60);

    private final CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
    private final SingleHolderSimulation world = cluster.world;

    @Test
    void noUnitRunsOnTwoMachinesInAStorm() {
        int starts = 0;
        for (long seed = 1; seed <= Long.getLong("simulation.trials", 3); seed++) {
            SingleHolderSimulation storm = new SingleHolderSimulation(seed, Sabotage.NONE).withUnits();
            storm.run(STORM);
            starts += storm.machines().stream()
                    .mapToInt(machine -> machine.units.starts())
                    .sum();
        }
        assertThat(starts).isGreaterThan(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNITS_ARE_NOT_AWAITED", "RELEASE_BEFORE_UNITS_STOP", "UNITS_HAVE_NO_DEADLINE"})
    void aBrokenRuleIsFoundOut(Sabotage sabotage) {
        assertThatExceptionOfType(TwoHoldersError.class).isThrownBy(() -> moveAndPause(sabotage));
    }

    @Test
    void aPausedAgentsUnitsStopWithoutIt() {
        assertThat(moveAndPause(Sabotage.NONE)).as("starts").isEqualTo(3);
    }

    private static int moveAndPause(Sabotage sabotage) {
        CalmCluster calm = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of, sabotage);
        calm.world.withUnits();
        calm.form(3);
        calm.world.raft.append(List.of(new Command.MoveVip(VIP, calm.machine(1).node)));
        calm.world.time.pass(LONG);
        calm.machine(1).pause(LONG.multipliedBy(2));
        calm.world.time.pass(LONG);
        return calm.world.machines().stream()
                .mapToInt(machine -> machine.units.starts())
                .sum();
    }

    @Test
    void aMoveKeepsTheAddressUntilTheUnitsHaveStoppedAndThenWaitsNoLonger() {
        form();

        world.raft.append(List.of(new Command.MoveVip(VIP, cluster.machine(1).node)));
        world.time.pass(LONG.minus(SECOND));

        assertThat(running()).containsExactly(0);
        assertThat(cluster.servesWithout(1, 2)).isTrue();
        world.time.pass(SECOND.multipliedBy(2));
        assertThat(running()).containsExactly(1);
    }

    @Test
    void afterAKillTheAddressMovesAtOnceAndTheUnitsWaitForTheFormerHoldersStopTime() {
        form();

        cluster.machine(0).kill();
        world.time.pass(SHORT.multipliedBy(2));

        assertThat(cluster.servesWithout(0)).isTrue();
        assertThat(findings(cluster.holder())).contains(new MachineDiagnostic.UnitsWait(VIP));
        awaitRunningElsewhere();
    }

    @Test
    void aHolderWithoutUnitsInBetweenShortensNothing() {
        list(0, VIP, LONG);
        list(2, VIP, SHORT);
        start();
        cluster.drain(2);

        cluster.machine(0).kill();
        assertThat(cluster.await(() -> cluster.servesWithout(0, 2))).isTrue();
        world.raft.append(List.of(
                new Command.DrainMember(cluster.machine(2).node, false),
                new Command.MoveVip(VIP, cluster.machine(2).node)));

        awaitRunningElsewhere();
    }

    @Test
    void aMemberThatListsNoUnitsIsTheLastResort() {
        list(0, VIP, SHORT);
        list(2, VIP, SHORT);
        start();
        cluster.prefer(1, List.of());

        cluster.machine(0).kill();
        awaitRunningElsewhere();
        assertThat(running()).containsExactly(2);

        cluster.machine(2).units.broken.add(VIP);
        cluster.machine(2).units.die();
        assertThat(cluster.await(() -> cluster.servesWithout(0, 2))).isTrue();

        cluster.machine(2).units.broken.clear();
        awaitRunningElsewhere();
    }

    @Test
    void unitsAreAddedAndRemovedOneMachineAtATime() {
        cluster.form(3);

        list(1, VIP, SHORT);
        restart(1);
        awaitRunningElsewhere();

        cluster.machine(1).units.listed.clear();
        restart(1);
        assertThat(cluster.await(() -> UnitClaims.of(cluster.state()).listings().isEmpty()))
                .isTrue();
        world.raft.append(List.of(new Command.MoveVip(VIP, cluster.machine(2).node)));
        assertThat(cluster.await(() -> cluster.servesWithout(0, 1))).isTrue();
    }

    private void restart(int machine) {
        cluster.machine(machine).kill();
        world.restart(cluster.machine(machine));
    }

    @Test
    void aRestartedAgentEndsItsSessionAtOnceButNotItsUnits() {
        form();

        cluster.machine(0).kill();
        world.restart(cluster.machine(0));

        awaitRunningElsewhere();
    }

    @Test
    void aVipThatIsKeptWithoutAQuorumLosesItsUnits() {
        form();
        world.raft.append(List.of(
                new Command.SetVip("kept", VipDefinition.of(OTHER).withOnQuorumLoss(QuorumLossPolicy.KEEP)),
                new Command.DeleteVip(VIP)));
        assertThat(cluster.await(() -> cluster.state().vip(VIP).isEmpty())).isTrue();
        world.raft.append(List.of(new Command.RenameVip("kept", VIP, definition("kept"))));
        assertThat(cluster.await(() -> !running().isEmpty())).isTrue();
        int holder = cluster.holder();

        cluster.cutOff(holder);

        assertThat(cluster.await(() -> !running().isEmpty() && !running().contains(holder)))
                .isTrue();
        assertThat(cluster.machine(holder).kept()).isOne();
    }

    @Test
    void aVipThatIsDeletedAndDefinedAgainUnderAnotherNameStillWaits() {
        list(0, VIP, LONG);
        list(1, "new", SHORT);
        list(2, "new", SHORT);
        start();

        cluster.cutOff(0);
        world.raft.append(List.of(new Command.DeleteVip(VIP), new Command.SetVip("new", VipDefinition.of(OTHER))));

        awaitRunningElsewhere();
    }

    @Test
    void aRenamedVipStopsTheUnitsOfItsFormerName() {
        list(0, VIP, LONG);
        list(1, "new", SHORT);
        start();

        world.raft.append(List.of(
                new Command.RenameVip(VIP, "new", definition(VIP)),
                new Command.MoveVip("new", cluster.machine(1).node)));

        awaitRunningElsewhere();
    }

    @Test
    void aStoppingAgentHandsOverItsOtherVipsAtOnce() {
        form();
        InetAddress other = OTHER.ip();
        world.raft.append(List.of(
                new Command.SetVip("plain", VipDefinition.of(OTHER)),
                new Command.MoveVip("plain", cluster.machine(0).node)));
        assertThat(cluster.await(() -> cluster.machine(0).kernel.serves(other))).isTrue();

        cluster.machine(0).terminate();
        world.time.pass(SECOND);

        assertThat(cluster.machine(1).kernel.serves(other)
                        || cluster.machine(2).kernel.serves(other))
                .isTrue();
        assertThat(cluster.servesWithout(1, 2)).isTrue();
        world.time.pass(LONG.plus(SECOND));
        assertThat(running()).hasSize(1).doesNotContain(0);
    }

    @Test
    void aDeadUnitMovesTheVipPastAMachineWhereItDoesNotStart() {
        form();
        cluster.machine(1).units.broken.add(VIP);
        cluster.prefer(1, List.of());
        cluster.machine(0).units.broken.add(VIP);

        cluster.machine(0).units.die();

        awaitRunningElsewhere();
        assertThat(running()).containsExactly(2);
        assertThat(findings(1)).contains(new MachineDiagnostic.UnitFailed(VIP, "it did not start"));
    }

    @Test
    void aMachineThatCannotControlUnitsHoldsNothingUntilItCan() {
        cluster.machine(1).units.problem = Optional.of("no socket");
        list(0, VIP, LONG);
        list(1, VIP, SHORT);
        start();

        world.raft.append(List.of(new Command.MoveVip(VIP, cluster.machine(1).node)));
        world.time.pass(LONG.multipliedBy(2));

        assertThat(running()).containsExactly(0);
        assertThat(findings(1)).contains(new MachineDiagnostic.UnitsUnusable(VIP, "no socket"));
        cluster.machine(1).units.problem = Optional.empty();
        awaitRunningElsewhere();
    }

    @Test
    void anUpgradedClusterHoldsTheVipOnlyOnceItsLogCanTakeClaims() {
        SingleHolderSimulation upgraded =
                new SingleHolderSimulation(3, Sabotage.NONE, random -> world.plan).withUnits();
        SimulatedMachine only = upgraded.machines().getFirst();
        upgraded.found();
        upgraded.join(only);
        upgraded.time.every(SingleHolderSimulation.TICK, only::tick);
        upgraded.raft.start();

        upgraded.time.pass(upgraded.downgradeWindow().dividedBy(2));

        assertThat(only.kernel.serves(upgraded.wishes.addresses().getFirst().ip()))
                .isFalse();
        assertThat(findings(only)).contains(new MachineDiagnostic.UnitsNeedLevel(List.of(VIP)));
        upgraded.time.passUntil(() -> only.units.runs(VIP));
    }

    @Test
    void aRecoveredClusterWaitsForTheLostOnesLongestStopTime() {
        AdministeredCluster lost = AdministeredCluster.of(3);
        List<SimulatedMachine> machines = lost.world.machines();
        machines.forEach(machine -> machine.units.listed.put(
                "web", new UnitGroup(List.of(UNIT), machine.number == 0 ? Duration.ofSeconds(40) : SHORT)));
        lost.form();
        lost.await(lost.nodes().getFirst().propose(new Command.MoveVip("web", machines.getFirst().node)));
        lost.expect("the first machine runs it", () -> machines.getFirst().units.runs(UNIT));
        lost.world.time.pass(SECOND);
        SimulatedMachine survivor = machines.getLast();

        machines.subList(0, 2).forEach(SimulatedMachine::kill);
        lost.world.time.pass(SHORT);
        assertThat(lost.recover(lost.node(survivor).orElseThrow())).isTrue();
        lost.expect("the new cluster works", lost::works);

        assertThat(machines.getFirst().units.runs(UNIT)).isTrue();
        assertThat(lost.await(() -> survivor.units.runs(UNIT), SECOND, Duration.ofMinutes(1)))
                .isTrue();
    }

    /** The holder's file has a longer stop time than the others'. */
    private void form() {
        IntStream.range(0, 3).forEach(number -> list(number, VIP, number == 0 ? LONG : SHORT));
        start();
    }

    private void list(int machine, String vip, Duration stopTime) {
        cluster.machine(machine).units.listed.put(vip, new UnitGroup(List.of(UNIT), stopTime));
    }

    private void start() {
        cluster.form(3);
        assertThat(running()).as(cluster::story).containsExactly(0);
    }

    private VipDefinition definition(String vip) {
        return cluster.state().vip(vip).orElseThrow().definition();
    }

    private List<Integer> running() {
        return world.machines().stream()
                .filter(machine -> machine.units.runs(UNIT))
                .map(machine -> machine.number)
                .toList();
    }

    private void awaitRunningElsewhere() {
        assertThat(cluster.await(() -> !running().isEmpty() && !running().contains(0)))
                .as(cluster::story)
                .isTrue();
    }

    private List<Object> findings(int machine) {
        return findings(cluster.machine(machine));
    }

    private static List<Object> findings(SimulatedMachine machine) {
        return List.copyOf(Objects.requireNonNull(machine.life())
                .assembly()
                .parts()
                .findings()
                .all());
    }
}
