package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.EditedDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.Obstacle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** While two machines have a VIP's role, it goes to no machine but its last holder. */
@ExtendWith(NoLogging.class)
class RoleSimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.trials", 3);

    /** How two machines come to have the role. */
    enum Cause {
        A_REPLICA_IS_PROMOTED,
        THE_FORMER_PRIMARY_RETURNS,
        BOTH_HAD_IT_FROM_THE_START
    }

    @ParameterizedTest
    @EnumSource
    void theVipGoesToNoMachineButItsLastHolder(Cause cause) {
        IntStream.range(0, SEEDS).forEach(seed -> new Database(PlacementSabotage.NONE).storm(cause, seed));
    }

    @ParameterizedTest
    @CsvSource({
        "RIVALS_ARE_NOT_RECORDED, A_REPLICA_IS_PROMOTED",
        "FORMER_HOLDERS_ARE_FORGOTTEN, THE_FORMER_PRIMARY_RETURNS",
        "NO_RESULT_MEANS_NO_ROLE, BOTH_HAD_IT_FROM_THE_START",
        "STARTING_MEANS_NO_ROLE, A_REPLICA_IS_PROMOTED",
        "RESTARTING_MEANS_NO_ROLE, A_REPLICA_IS_PROMOTED"
    })
    void findsTheSabotage(PlacementSabotage sabotage, Cause cause) {
        assertThatExceptionOfType(NotInPlaceError.class)
                .isThrownBy(() -> IntStream.range(0, 30).forEach(seed -> new Database(sabotage).storm(cause, seed)));
    }

    @Test
    void theVipFollowsSwitchoversWithoutAFinding() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(0);
        for (int next : List.of(1, 0, 2)) {
            // The checks of both machines may pass for a moment.
            db.primaries(next);
            db.expectOn(next);
            db.pass(2);
            assertThat(db.cluster.views())
                    .isNotEmpty()
                    .flatMap(CalmCluster::findings)
                    .isEmpty();
        }
    }

    @Test
    void aSwitchoverDoesNotWaitAlthoughBothChecksPassForAMoment() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(0);
        db.primaries(0, 1);
        assertThat(db.cluster.await(() -> !db.vip().claimantList().isEmpty())).isTrue();
        db.primaries(1);
        db.pass(3);
        assertThat(db.vip().holder()).contains(db.cluster.machine(1).node);
    }

    @Test
    void aMoveEndsTheWaitForALastHolderThatMayBeRestarting() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(0);
        db.primaries(0, 1);
        db.pass(6);
        db.primaries(1);
        db.pass(10);
        assertThat(db.vip().lastHolder()).contains(db.cluster.machine(0).node);
        assertThat(db.cluster.views())
                .isNotEmpty()
                .allSatisfy(view -> assertThat(view.vips())
                        .filteredOn(vip -> vip.name().equals("db"))
                        .flatMap(vip -> vip.obstaclesByNode().values())
                        .contains(Set.of(Obstacle.ROLE_MAY_RETURN)));

        db.propose(new Command.MoveVip("db", db.cluster.machine(1).node));
        db.pass(2);
        assertThat(db.vip().holder()).contains(db.cluster.machine(1).node);
    }

    @Test
    void aPromotionDuringTheDeadPrimarysLeaseIsNoConflict() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(0);
        db.cluster.machine(0).kill();
        db.primaries(0, 1);
        db.expectOn(1);
    }

    @Test
    void aFormerPrimaryThatReturnedAsAReplicaCanBePromotedAgain() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(0);
        db.cluster.machine(0).kill();
        db.primaries(1);
        db.expectOn(1);
        db.cluster.world.restart(db.cluster.machine(0));
        db.cluster.world.time.pass(EligibilityReporter.SERVICE_STARTS_WITHIN.plusSeconds(5));

        db.cluster.machine(1).kill();
        db.primaries(0);
        db.expectOn(0);
    }

    @Test
    void aRivalThatIsGoneForGoodCanBeRemoved() {
        Database db = new Database(PlacementSabotage.NONE).servedBy(2);
        db.primaries(1, 2);
        db.pass(3);
        db.cluster.machine(2).kill();
        db.pass(10);
        assertThat(db.vip().holder()).isEmpty();

        db.cluster.remove(2);
        db.expectOn(1);
    }

    /** Three machines and the VIP {@code db}. A machine keeps its role while it is down. */
    private static final class Database {
        private static final VipAddress ADDRESS = VipAddress.parse("10.0.0.102/24");
        private static final String CHECK = "db/primary";

        private final CalmCluster cluster;
        private final List<String> steps = new ArrayList<>();

        Database(PlacementSabotage sabotage) {
            cluster = sabotage.cluster(3);
        }

        Database servedBy(int primary) {
            primaries(primary);
            define(1);
            expectOn(primary);
            pass(2);
            return this;
        }

        void storm(Cause cause, int seed) {
            Random random = new Random(seed * 7919L);
            int primary = seed % 3;
            int rival = (primary + 1 + seed / 3 % 2) % 3;
            switch (cause) {
                case A_REPLICA_IS_PROMOTED -> {
                    servedBy(primary).primaries(primary, rival);
                    pass(3);
                }
                case THE_FORMER_PRIMARY_RETURNS -> {
                    servedBy(rival).cluster.machine(rival).kill();
                    primaries(primary, rival);
                    expectOn(primary);
                }
                case BOTH_HAD_IT_FROM_THE_START -> {
                    primaries(primary, rival);
                    define(1);
                    pass(3);
                }
            }
            Optional<NodeId> last = Optional.of(cluster.machine(primary).node)
                    .filter(node -> cause != Cause.BOTH_HAD_IT_FROM_THE_START);
            boolean[] watching = {true};
            cluster.world.time.every(Duration.ofMillis(20), () -> {
                if (watching[0] && !vip().lastHolder().equals(last)) {
                    throw new NotInPlaceError(
                            "seed " + seed + ": after " + steps + ", " + vip() + "\n" + cluster.story());
                }
            });
            if (last.isPresent()) {
                restartServices(random, primary, rival);
            }
            for (int i = 0; i < 8; i++) {
                disturb(random, Set.of(primary, rival));
                pass(1 + random.nextInt(5));
            }
            for (SimulatedMachine machine : cluster.world.machines()) {
                propose(new Command.DrainMember(machine.node, false));
                cluster.world.restart(machine);
            }
            boolean reported = cluster.await(() -> cluster.views().size() == 3
                    && cluster.views().stream()
                            .allMatch(view -> CalmCluster.findings(view).contains("ROLE_CONFLICT")));
            assertThat(reported).as("the conflict is reported after " + steps).isTrue();
            last.ifPresent(node -> expectOn(primary));

            watching[0] = false;
            primaries(rival);
            cluster.world.time.pass(EligibilityReporter.SERVICE_STARTS_WITHIN);
            expectOn(rival);
        }

        /** The last holder's service restarts, alone or after its rival's, and returns last. */
        private void restartServices(Random random, int primary, int rival) {
            steps.add("services restart");
            pass(3);
            if (random.nextBoolean()) {
                primaries(primary);
                pass(1);
                primaries();
                pass(1);
            }
            primaries(rival);
            cluster.world.restart(cluster.machine(rival));
            pass(1 + random.nextInt(20));
            primaries(primary, rival);
            expectOn(primary);
        }

        private void disturb(Random random, Set<Integer> primaries) {
            SimulatedMachine machine = cluster.machine(random.nextInt(3));
            int kind = random.nextInt(8);
            steps.add(kind + " on " + machine.number);
            switch (kind) {
                case 0, 1 -> {
                    if (kind == 0) {
                        machine.kill();
                    } else {
                        cluster.stop(machine.number);
                    }
                    cluster.world.machines().stream()
                            .filter(other -> other != machine)
                            .forEach(cluster.world::restart);
                }
                case 2 -> bootAll(random, primaries);
                case 3 -> cluster.drain(machine.number);
                case 4 -> propose(new Command.MoveVip("db", machine.node));
                case 5 -> propose(new Command.Rebalance(1));
                case 6 -> define(2 + random.nextInt(100));
                default ->
                    cluster.world.network.split(
                            Set.of(machine), SimulatedNetwork.Split.BOTH_WAYS, Duration.ofSeconds(4));
            }
        }

        /** The machines return in any order, and then their services. */
        private void bootAll(Random random, Set<Integer> primaries) {
            List<SimulatedMachine> order = new ArrayList<>(cluster.world.machines());
            order.forEach(SimulatedMachine::kill);
            primaries();
            Collections.shuffle(order, random);
            for (SimulatedMachine machine : order) {
                cluster.world.restart(machine);
                pass(random.nextInt(4));
            }
            Collections.shuffle(order, random);
            for (SimulatedMachine machine : order) {
                machine.application(CHECK, primaries.contains(machine.number));
                pass(3);
            }
        }

        private void define(int port) {
            propose(new Command.SetVip(
                    "db",
                    EditedDefinition.with(
                            VipDefinition.of(ADDRESS),
                            "healthChecks",
                            List.of(Map.of("name", "primary", "tcp", Map.of("port", port), "role", true)))));
        }

        void primaries(int... numbers) {
            cluster.world
                    .machines()
                    .forEach(machine -> machine.application(
                            CHECK, IntStream.of(numbers).anyMatch(number -> number == machine.number)));
        }

        void expectOn(int number) {
            assertThat(cluster.await(() -> cluster.machine(number).kernel.serves(ADDRESS.ip())))
                    .withFailMessage(
                            () -> "not on " + number + " after " + steps + ": " + vip() + "\n" + cluster.story())
                    .isTrue();
        }

        Vip vip() {
            return cluster.state().vip("db").orElseThrow();
        }

        void pass(int seconds) {
            cluster.world.time.pass(Duration.ofSeconds(seconds));
        }

        private void propose(Command command) {
            cluster.world.raft.append(List.of(command));
        }
    }
}
