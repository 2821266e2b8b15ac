package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.DiskGeneration;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One member's disk returns to an earlier state. The simulation checks all the time that there are never two holders, and that
 * no other restart is taken for a rollback.
 */
@ExtendWith(NoLogging.class)
class RollbackSimulationTest {
    /** A switch port that runs spanning tree. */
    private static final Duration PORT_BLOCKS = Duration.ofSeconds(25);

    /** Long enough for peers to learn of a change. */
    private static final Duration MOMENT = Duration.ofSeconds(2);

    private static final int OLD_SECRET = 41;
    private static final int NEW_SECRET = 42;

    @ParameterizedTest
    @EnumSource(names = {"ALL", "WITHOUT_GENERATIONS"})
    void aFormerOnlyVoterRejoinsAsANewMember(RollbackRules rules) {
        rollBackFormerOnlyVoter(rules);
    }

    @Test
    void sessionNumbersAloneGiveTwoHolders() {
        assertThatThrownBy(() -> rollBackFormerOnlyVoter(RollbackRules.SESSION_NUMBER_ONLY))
                .isInstanceOf(TwoHoldersError.class);
    }

    private static void rollBackFormerOnlyVoter(RollbackRules rules) {
        AdministeredCluster cluster = AdministeredCluster.of(2);
        cluster.rollbackRules = rules;
        SimulatedMachine first = cluster.form().world.machines().getFirst();
        SimulatedMachine second = cluster.world.machines().getLast();
        NodeId before = first.node;
        Runnable rollBack = cluster.snapshot(first);
        move(cluster, second);
        cluster.expect("the vote follows", () -> !cluster.state().isVoter(before) && cluster.isWhole());
        stop(cluster, first);
        assertThat(cluster.works()).isTrue();

        rollBack.run();
        startBehindBlockedPort(cluster, first, PORT_BLOCKS);

        awaitRepair(cluster, second);
        assertThat(first.node).isNotEqualTo(before);
        assertThat(cluster.groups).as("no recovery").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {SimulatedSecrets.NONE, OLD_SECRET})
    void aSnapshotThatLacksTheSecretWaitsForItAndThenRejoins(int secret) {
        AdministeredCluster cluster = AdministeredCluster.of(2);
        SimulatedMachine first = rollBackBeforeTheSecret(cluster, secret);
        SimulatedMachine second = cluster.world.machines().getLast();
        NodeId before = first.node;
        assertThat(cluster.node(first).orElseThrow().lifecycle().whyOutside())
                .contains(new Diagnostic.SecretMayBeOutdated(second.address));

        cluster.secrets.tokens.put(first, NEW_SECRET);
        first.kill();
        cluster.start(first);

        awaitRepair(cluster, second);
        assertThat(first.node).isNotEqualTo(before);
    }

    @Test
    void ignoringAMemberWithAnotherSecretLetsTheOldVoterServe() {
        AdministeredCluster cluster = AdministeredCluster.of(2);
        cluster.secrets.sabotage = SimulatedSecrets.Sabotage.OTHER_SECRET_IS_IGNORED;
        assertThatThrownBy(() -> rollBackBeforeTheSecret(cluster, OLD_SECRET))
                .isInstanceOf(AdministratorChecks.OldFactError.class);
    }

    /** Returns the former only voter, two minutes after it has started with the given secret. */
    private static SimulatedMachine rollBackBeforeTheSecret(AdministeredCluster cluster, int secret) {
        SimulatedMachine first = cluster.form().world.machines().getFirst();
        useSecret(cluster, secret);
        Runnable rollBack = cluster.snapshot(first);
        useSecret(cluster, NEW_SECRET);
        cluster.secrets.given = false;
        move(cluster, cluster.world.machines().getLast());
        cluster.expect("the vote follows", () -> !cluster.state().isVoter(first.node) && cluster.isWhole());
        stop(cluster, first);

        rollBack.run();
        startBehindBlockedPort(cluster, first, PORT_BLOCKS);
        cluster.world.time.pass(Duration.ofMinutes(2).minus(PORT_BLOCKS));
        return first;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOnlyVoterServesOnceThePeerWithAnotherSecretIsStoppedOrWiped(boolean wiped) {
        AdministeredCluster cluster = AdministeredCluster.of(2).form();
        SimulatedMachine voter = cluster.world.machines().getFirst();
        SimulatedMachine spare = cluster.world.machines().getLast();
        cluster.world.machines().forEach(SimulatedMachine::kill);
        useSecret(cluster, NEW_SECRET);
        spare.disk.secrets = List.of(OLD_SECRET);
        cluster.secrets.given = false;
        cluster.world.machines().forEach(cluster::start);
        cluster.world.time.pass(Duration.ofMinutes(1));
        assertThat(cluster.node(voter).orElseThrow().lifecycle().cluster()).isEmpty();

        spare.kill();
        if (wiped) {
            spare.wipe(cluster.world.newNode());
            cluster.start(spare);
            voter.kill();
            cluster.start(voter);
        }

        cluster.world.time.pass(Duration.ofSeconds(35));
        assertThat(cluster.works()).isTrue();
    }

    private static void useSecret(AdministeredCluster cluster, int secret) {
        cluster.world.machines().forEach(machine -> machine.disk.secrets = List.of(secret));
    }

    @Test
    void thePeerOfAnOnlyVoterRecoversTheClusterWithTheLaterChanges() {
        AdministeredCluster cluster = AdministeredCluster.of(2).form();
        SimulatedMachine voter = cluster.world.machines().getFirst();
        Runnable rollBack = cluster.snapshot(voter);
        assertThat(cluster.works()).isTrue();
        cluster.world.time.pass(MOMENT);

        rollBack.run();
        cluster.start(voter);

        awaitRepair(cluster, cluster.world.machines().getLast());
        assertThat(cluster.groups).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 80, 120, 160, 200, 240, 280})
    void aFailoverIsWrittenBeforeItsGeneration(int phaseMillis) {
        AdministeredCluster cluster = AdministeredCluster.of(3).form();
        SimulatedMachine voter = cluster.world.machines().getFirst();
        SimulatedMachine holder = cluster.world.machines().getLast();
        move(cluster, holder);
        cluster.world.time.pass(Duration.ofSeconds(30).plusMillis(phaseMillis));
        PromisedRecord promised = voter.disk.promised;
        List<DiskGeneration> history = voter.disk.generations.history();

        holder.kill();

        assertThat(cluster.await(() -> !voter.disk.promised.equals(promised), Duration.ofMillis(1), MOMENT))
                .as("the holder's session is closed")
                .isTrue();
        cluster.world.time.pass(Duration.ofMillis(90));
        assertThat(voter.disk.generations.history()).isEqualTo(history);
        cluster.world.time.pass(Duration.ofMillis(600));
        assertThat(voter.disk.generations.history()).isNotEqualTo(history);
    }

    @Test
    void peersRememberAcrossAPowerCut() {
        AdministeredCluster cluster = AdministeredCluster.of(3).form();
        List<SimulatedMachine> machines = cluster.world.machines();
        SimulatedMachine victim = machines.getLast();
        NodeId before = victim.node;
        Runnable rollBack = cluster.snapshot(victim);
        assertThat(cluster.works()).isTrue();
        cluster.world.time.pass(MOMENT);
        machines.forEach(SimulatedMachine::kill);

        rollBack.run();
        machines.forEach(cluster::start);

        awaitRepair(cluster, machines.getFirst());
        assertThat(victim.node).isNotEqualTo(before);
    }

    @Test
    void anOnlyVoterWhosePeerIsDeadServesAfterTheWait() {
        AdministeredCluster cluster = AdministeredCluster.of(2).form();
        SimulatedMachine voter = cluster.world.machines().getFirst();
        cluster.world.machines().forEach(SimulatedMachine::kill);

        cluster.start(voter);

        cluster.world.time.pass(PORT_BLOCKS);
        assertThat(cluster.node(voter).orElseThrow().lifecycle().whyOutside()).contains(Diagnostic.Awaits.MEMBERS);
        assertThat(cluster.node(voter).orElseThrow().lifecycle().outage()).isEmpty();
        cluster.world.time.pass(Duration.ofSeconds(10));
        assertThat(cluster.works()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aPowerCutCausesNoWait(int size) {
        AdministeredCluster cluster = AdministeredCluster.of(size).form();
        cluster.world.time.pass(MOMENT);
        cluster.world.machines().forEach(SimulatedMachine::kill);

        cluster.world.machines().forEach(cluster::start);

        cluster.world.time.pass(Duration.ofMillis(600));
        assertThat(cluster.nodes())
                .hasSize(size)
                .noneMatch(node -> node.lifecycle().whyOutside().equals(Optional.of(Diagnostic.Awaits.MEMBERS)));
        cluster.world.time.pass(Duration.ofSeconds(3));
        assertThat(cluster.works()).isTrue();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("simulation.rollbacks", 12));
    }

    /** The snapshot is taken at any moment, also in the middle of a move, a stop or a start. */
    @ParameterizedTest
    @MethodSource("seeds")
    void anyMemberReturnsToAnyEarlierState(long seed) {
        AdministeredCluster cluster =
                AdministeredCluster.of(seed % 3 == 0 ? 3 : 2, seed).form();
        Chance chance = cluster.world.chance;
        List<SimulatedMachine> machines = cluster.world.machines();
        int number = chance.below(machines.size());
        SimulatedMachine victim = machines.get(number);
        disturb(cluster);
        Runnable rollBack = cluster.snapshot(victim);
        NodeId before = victim.node;
        disturb(cluster);
        // The victim takes part in one more change, so that even a spare's snapshot is outdated.
        victim.kill();
        cluster.expect("the cluster is whole", () -> {
            machines.forEach(cluster::start);
            return machines.stream().noneMatch(SimulatedMachine::stops) && cluster.isWhole() && cluster.works();
        });
        cluster.world.time.pass(MOMENT);
        cluster.checks.onlyDiskIsLost(victim);
        if (chance.below(2) == 0) {
            stop(cluster, victim);
        }

        rollBack.run();
        startBehindBlockedPort(cluster, victim, PORT_BLOCKS.multipliedBy(chance.below(2)));

        awaitRepair(cluster, machines.get((number + 1) % machines.size()));
        assertThat(victim.node).isNotEqualTo(before);
    }

    private static void disturb(AdministeredCluster cluster) {
        Chance chance = cluster.world.chance;
        List<SimulatedMachine> machines = cluster.world.machines();
        List<Consumer<SimulatedMachine>> steps = List.of(
                machine -> move(cluster, machine),
                machine -> cluster.node(machine).ifPresent(cluster::patch),
                SimulatedMachine::terminate,
                SimulatedMachine::kill,
                cluster::start);
        for (int left = chance.below(6); left > 0; left--) {
            steps.get(chance.below(steps.size())).accept(machines.get(chance.below(machines.size())));
            cluster.world.time.pass(Duration.ofMillis(chance.below(3_000)));
        }
    }

    private static void move(AdministeredCluster cluster, SimulatedMachine to) {
        var unused = cluster.node(to).map(node -> node.propose(new Command.MoveVip("web", to.node)));
    }

    private static void stop(AdministeredCluster cluster, SimulatedMachine machine) {
        machine.terminate();
        cluster.expect("the agent ends", () -> !machine.runs());
    }

    private static void startBehindBlockedPort(AdministeredCluster cluster, SimulatedMachine machine, Duration span) {
        cluster.partition(Set.of(machine));
        cluster.start(machine);
        cluster.world.time.pass(span);
        cluster.partition(Set.of());
    }

    /** Nobody intervenes, and no acknowledged change is missing afterwards. */
    private static void awaitRepair(AdministeredCluster cluster, SimulatedMachine survivor) {
        cluster.expect(
                "the rollback is noticed",
                () -> cluster.world.machines().stream().noneMatch(machine -> machine.disk.restored));
        cluster.expect("all machines are members, and the cluster works", () -> {
            cluster.follow(survivor);
            return cluster.isWhole() && cluster.works();
        });
        cluster.checkAcknowledgedChanges();
    }
}
