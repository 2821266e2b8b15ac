package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.SecretAnswer;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.secret.SecretDesk;
import dev.quorumvip.agent.simulation.SimulatedSecrets.Sabotage;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that were given no secret: the founder generates one, and every member but no stranger gets it. */
class SecretSimulationTest {
    private static final long SEEDS = 8;

    private AdministeredCluster cluster = AdministeredCluster.of(1);

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void initialPeersThatStartAtOnceEndWithOneSecret(int size) {
        forEachSeed(seed -> foundInAStorm(size, size, seed, Sabotage.NONE));
    }

    @Test
    void machinesThatJoinTheFirstEndWithOneSecret() {
        forEachSeed(seed -> foundInAStorm(3, 0, seed, Sabotage.NONE));
    }

    @Test
    void aMachineThatIsInstructedToJoinGetsTheSecret() {
        create(2, 0, 1);
        admit(0);
        cluster.settings =
                (machine, usual) -> new NodeSettings(usual.name(), true, List.of(), List.of(), usual.foundingVips());
        cluster.start(machine(1));
        pass(Duration.ofSeconds(1));
        SimulatedNode node = cluster.node(machine(1)).orElseThrow();

        var _ = node.ask(() -> node.lifecycle().instruct(new Instruction.Join(List.of(machine(0).address))));

        admit(1);
        expectOneSecret();
    }

    @Test
    void aSecretThatIsNotPersistedIsFound() {
        assertThatThrownBy(() -> forEachSeed(seed -> foundInAStorm(3, 3, seed, Sabotage.SECRET_IS_NOT_PERSISTED)))
                .hasMessageContaining("one secret");
    }

    @Test
    void threeMembersAndAVipEndTheFoundingForGood() {
        create(4, 0, 1);
        admit(0, 1, 2);

        expectRefusal(3, SecretAnswer.TOKEN_NEEDED);
        cluster.secrets.tokens.put(machine(3), -1);
        machine(3).kill();
        expectRefusal(3, SecretAnswer.TOKEN_INVALID);
        admitWithToken(3);
        expectOneSecret();
    }

    @Test
    void tenMinutesWithoutANewMemberEndTheFounding() {
        create(3, 0, 1);
        admit(0);
        pass(SecretDesk.QUIET_LIMIT.minusMinutes(1));
        admit(1);
        pass(Duration.ofMinutes(2));
        assertThat(cluster.state().founding())
                .as("the new member has restarted the time")
                .isPresent();

        pass(SecretDesk.QUIET_LIMIT.minusMinutes(2).plusSeconds(5));

        assertThat(cluster.state().founding()).isEmpty();
        expectRefusal(2, SecretAnswer.TOKEN_NEEDED);
    }

    @Test
    void aSecretThatIsConfiguredDuringTheFoundingIsNotHandedOut() {
        create(2, 0, 1);
        admit(0);
        cluster.secrets.given = true;
        SimulatedNode node = cluster.node(machine(0)).orElseThrow();

        assertThat(cluster.await(node.ask(() -> node.lifecycle().secret().answer(machine(1).node, machine(1).address))))
                .contains(SecretAnswer.TOKEN_NEEDED);
    }

    @Test
    void theTimeOfAPowerCutCounts() {
        create(2, 0, 1);
        admit(0);
        pass(Duration.ofSeconds(5));
        machine(0).kill();
        pass(SecretDesk.QUIET_LIMIT);

        cluster.start(machine(0));

        expectRefusal(1, SecretAnswer.TOKEN_NEEDED);
    }

    @Test
    void onlyInitialPeersGetTheSecretEachOnceEvenIfLate() {
        create(4, 3, 1);
        admit(0, 1);
        expectRefusal(3, SecretAnswer.TOKEN_NEEDED);
        machine(3).kill();
        machine(1).wipe(cluster.world.newNode());
        expectRefusal(1, SecretAnswer.TOKEN_NEEDED);
        admitWithToken(1);

        pass(SecretDesk.QUIET_LIMIT.plusMinutes(1));
        admit(2);

        assertThat(cluster.state().founding()).isEmpty();
    }

    @Test
    void aWipedMajorityFoundsNoSecondCluster() {
        wipeMajority(Sabotage.NONE);
        assertThat(cluster.groups).hasSize(1);
    }

    @Test
    void aWipedMajorityWouldFoundASecondClusterWithoutAsking() {
        wipeMajority(Sabotage.MEMBERS_GO_UNNOTICED);
        assertThat(cluster.groups).hasSize(2);
    }

    @Test
    void aWipedFounderFoundsNoSecondCluster() {
        create(3, 0, 1);
        admit(0, 1, 2);
        cluster.expect("all vote", cluster::isWhole);

        machine(0).wipe(cluster.world.newNode());

        expectRefusal(0, SecretAnswer.TOKEN_NEEDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void machinesThatWereResetOrWipedFoundAClusterWithANewSecret(int reset) {
        forEachSeed(seed -> {
            create(3, 3, seed);
            admit(0, 1, 2);
            List<Integer> former = cluster.secrets.of(machine(0));
            machines().subList(0, reset).forEach(cluster::reset);
            machines().subList(reset, 3).forEach(machine -> machine.wipe(cluster.world.newNode()));
            // A node that gets a late datagram of the former cluster asks to join it, and must not found another.
            pass(Duration.ofSeconds(1));

            admit(0, 1, 2);

            expectOneSecret();
            assertThat(cluster.secrets.of(machine(0))).isNotEqualTo(former);
        });
    }

    @Test
    void aRecoveredClusterKeepsTheSecretAndHandsItToNobody() {
        create(3, 0, 1);
        admit(0, 1);
        cluster.expect("the spare knows the VIP", () -> cluster.knowsVip(machine(1)));
        List<Integer> former = cluster.secrets.of(machine(0));
        machine(0).kill();
        pass(Duration.ofSeconds(5));

        assertThat(cluster.recover(cluster.node(machine(1)).orElseThrow())).isTrue();
        cluster.expect("the survivor serves", cluster::works);

        assertThat(cluster.secrets.of(machine(1))).isEqualTo(former);
        assertThat(cluster.state().founding()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void aClusterWithoutASecretGetsOne(int size) {
        forEachSeed(seed -> {
            startWithoutSecret(size, seed);
            storm();
            expectOneSecret();
        });
    }

    @Test
    void theNextMakerTakesTheSecretThatItsPredecessorHasLeft() {
        // With about one seed of 14, the maker starts from a snapshot in which it is the only member.
        forSeeds(50, seed -> {
            migrateAfterAnEarlierMaker(seed, Sabotage.NONE);
            expectOneSecret();
        });
    }

    @Test
    void aMakerThatOverlooksAnEarlierSecretIsFound() {
        migrateAfterAnEarlierMaker(1, Sabotage.EARLIER_SECRET_IS_CONCEALED);
        assertThatThrownBy(this::expectOneSecret).isInstanceOf(NotInPlaceError.class);
    }

    private void migrateAfterAnEarlierMaker(long seed, Sabotage sabotage) {
        startWithoutSecret(3, seed);
        cluster.secrets.sabotage = sabotage;
        machines().stream().max(Comparator.comparing(machine -> machine.node)).orElseThrow().disk.secrets =
                List.of(77, SimulatedSecrets.NONE);
        machines().forEach(cluster::start);
    }

    private void startWithoutSecret(int size, long seed) {
        cluster = AdministeredCluster.of(size, seed).form();
        machines().forEach(SimulatedMachine::kill);
        cluster.secrets.given = false;
    }

    private void wipeMajority(Sabotage sabotage) {
        create(3, 3, 1);
        admit(0, 1, 2);
        cluster.expect("all vote", cluster::isWhole);
        cluster.secrets.sabotage = sabotage;
        for (SimulatedMachine machine : machines().subList(1, 3)) {
            machine.wipe(cluster.world.newNode());
            cluster.start(machine);
        }
        pass(Duration.ofSeconds(20));
    }

    private void foundInAStorm(int size, int listed, long seed, Sabotage sabotage) {
        create(size, listed, seed);
        cluster.secrets.sabotage = sabotage;
        storm();
        cluster.expect("all are members", () -> machines().stream().allMatch(this::isMember) && cluster.isWhole());
        expectOneSecret();
        List<Integer> secret = cluster.secrets.of(machine(0));
        machines().forEach(SimulatedMachine::kill);
        assertThat(machines()).as("one secret on all disks").allMatch(machine -> machine.disk.secrets.equals(secret));
        assertThat(cluster.groups).hasSize(1);
        assertThat(cluster.secrets.served.values()).allMatch(nodes -> nodes.size() == 1);
    }

    /** All start at once. Then messages are lost, and machines lose power, until all run again. */
    private void storm() {
        Chance chance = cluster.world.chance;
        for (int round = 0; round < 25; round++) {
            machines().forEach(cluster::start);
            cluster.secrets.lost = chance.below(400);
            pass(Duration.ofMillis(chance.below(chance.below(4) == 0 ? 3_000 : 500)));
            machines().stream().filter(_ -> chance.below(5) == 0).forEach(SimulatedMachine::kill);
        }
        cluster.secrets.lost = 0;
        machines().forEach(cluster::start);
    }

    /** The first {@code listed} machines are initial peers. The others join the first, which founds alone if none is listed. */
    private void create(int size, int listed, long seed) {
        cluster = AdministeredCluster.of(size, seed);
        cluster.secrets.given = false;
        List<ClusterAddress> peers = machines().stream()
                .limit(listed)
                .map(machine -> machine.address)
                .toList();
        cluster.settings = (machine, usual) -> new NodeSettings(
                usual.name(),
                false,
                machine.number < listed ? peers : List.of(),
                machine.number < Math.max(listed, 1) ? List.of() : List.of(machine(0).address),
                usual.foundingVips());
    }

    private void admit(int... numbers) {
        for (int number : numbers) {
            cluster.start(machine(number));
        }
        for (int number : numbers) {
            cluster.expect("n" + number + " is a member", () -> isMember(machine(number)));
        }
        cluster.expect("the VIP is served", cluster::works);
    }

    private void admitWithToken(int number) {
        cluster.secrets.tokens.put(
                machine(number), cluster.secrets.of(machine(0)).getFirst());
        machine(number).kill();
        admit(number);
    }

    private boolean isMember(SimulatedMachine machine) {
        cluster.follow(machine);
        return machine.disk.membership.isPresent()
                && cluster.state().member(machine.node).isPresent();
    }

    private void expectRefusal(int number, SecretAnswer answer) {
        cluster.start(machine(number));
        pass(Duration.ofSeconds(15));
        Optional<Diagnostic> why =
                cluster.node(machine(number)).orElseThrow().lifecycle().whyOutside();
        assertThat(why)
                .get()
                .isInstanceOfSatisfying(
                        Diagnostic.SecretWithheld.class,
                        withheld -> assertThat(withheld.answer()).isEqualTo(answer));
        assertThat(cluster.secrets.of(machine(number))).containsExactly(SimulatedSecrets.NONE);
    }

    private void expectOneSecret() {
        cluster.expect("all have one secret", () -> {
            Set<Integer> newest = Set.copyOf(machines().stream()
                    .map(machine -> cluster.secrets.of(machine).getFirst())
                    .toList());
            return newest.size() == 1 && !newest.contains(SimulatedSecrets.NONE);
        });
    }

    private static void forEachSeed(LongConsumer run) {
        forSeeds(SEEDS, run);
    }

    private static void forSeeds(long seeds, LongConsumer run) {
        LongStream.rangeClosed(1, seeds).forEach(seed -> {
            try {
                run.accept(seed);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        });
    }

    private List<SimulatedMachine> machines() {
        return cluster.world.machines();
    }

    private SimulatedMachine machine(int number) {
        return machines().get(number);
    }

    private void pass(Duration span) {
        cluster.world.time.pass(span);
    }
}
