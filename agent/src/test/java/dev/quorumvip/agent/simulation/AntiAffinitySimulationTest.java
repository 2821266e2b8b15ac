package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.EditedDefinition;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The VIPs of a group end up as far apart as the machines allow, and then stay where they are. */
@ExtendWith(NoLogging.class)
class AntiAffinitySimulationTest {
    private static final int SEEDS = Integer.getInteger("simulation.trials", 4);

    /** Ten seconds for a machine to settle in, and a chain of moves. */
    private static final Duration SEPARATES_WITHIN = Duration.ofSeconds(18);

    @Test
    void noOtherPlacementIsFurtherApart() {
        IntStream.range(0, SEEDS).forEach(seed -> storm(PlacementSabotage.NONE, seed));
    }

    @Test
    void findsVipsThatDoNotSeparate() {
        assertThatExceptionOfType(NotInPlaceError.class)
                .isThrownBy(
                        () -> IntStream.range(0, 20).forEach(seed -> storm(PlacementSabotage.NOTHING_SEPARATES, seed)));
    }

    @Test
    void aFailoverGoesStraightToAFreeMachine() {
        failOver(PlacementSabotage.NONE);
        assertThatExceptionOfType(NotInPlaceError.class)
                .isThrownBy(() -> failOver(PlacementSabotage.FAILOVERS_IGNORE_GROUPS));
    }

    private static void failOver(PlacementSabotage sabotage) {
        CalmCluster cluster = sabotage.cluster(3);
        define(cluster, 0, preferring(cluster, 0, new Preemption.Never(), 0));
        define(cluster, 1, preferring(cluster, 1, new Preemption.Never(), 1, 0));
        cluster.world.time.pass(Duration.ofSeconds(3));
        cluster.machine(1).kill();
        cluster.world.time.pass(SEPARATES_WITHIN);
        if (!holders(cluster).equals(nodes(cluster, 0, 2))
                || group(cluster).stream().mapToLong(Vip::transitions).sum() != 3) {
            throw new NotInPlaceError("not with one move: " + group(cluster));
        }
    }

    @Test
    void aVipMakesRoomForAnotherAndItsPreemptionDoesNotUndoThat() {
        CalmCluster cluster = PlacementSabotage.NONE.cluster(3);
        cluster.drain(2);
        define(cluster, 0, limited(cluster, plain(0), 0));
        define(cluster, 1, limited(cluster, preferring(cluster, 1, new Preemption.Always(), 1), 1, 2));
        cluster.world.time.pass(Duration.ofSeconds(3));
        define(cluster, 2, limited(cluster, preferring(cluster, 2, new Preemption.Always(), 0), 0, 1));
        cluster.world.time.pass(Duration.ofSeconds(3));
        assertThat(holders(cluster)).isEqualTo(nodes(cluster, 0, 1, 0));

        propose(cluster, new Command.DrainMember(cluster.machine(2).node, false));

        expectApart(cluster, "the drain has ended");
        assertThat(holders(cluster)).isEqualTo(nodes(cluster, 0, 2, 1));
    }

    @Test
    void aMovedVipStaysAndTheOtherOneMakesRoomUnlessItWasMovedToo() {
        CalmCluster cluster = PlacementSabotage.NONE.cluster(2);
        define(cluster, 0, preferring(cluster, 0, new Preemption.Never(), 0));
        define(cluster, 1, preferring(cluster, 1, new Preemption.Never(), 1));
        expectApart(cluster, "the start");

        propose(cluster, new Command.MoveVip("ns0", cluster.machine(1).node));

        expectApart(cluster, "the move");
        assertThat(holders(cluster)).isEqualTo(nodes(cluster, 1, 0));

        propose(cluster, new Command.MoveVip("ns1", cluster.machine(1).node));
        cluster.world.time.pass(SEPARATES_WITHIN);
        assertThat(holders(cluster)).isEqualTo(nodes(cluster, 1, 1));
    }

    /** Two to four VIPs with any lists of nodes, priorities and preemption, while one machine at a time is away. */
    private static void storm(PlacementSabotage sabotage, int seed) {
        Random random = new Random(seed * 7919L);
        CalmCluster cluster = sabotage.cluster(3);
        propose(cluster, new Command.KeepEven(seed % 2));
        for (int i = 0; i < 2 + seed % 3; i++) {
            Preemption preemption = random.nextBoolean() ? new Preemption.Always() : new Preemption.Never();
            VipDefinition vip = preferring(cluster, i, preemption, random.nextInt(3));
            int first = random.nextInt(3);
            define(cluster, i, random.nextBoolean() ? vip : limited(cluster, vip, first, (first + 1) % 3));
        }
        for (int i = 0; i < 2; i++) {
            SimulatedMachine machine = cluster.machine(random.nextInt(3));
            cluster.world.time.pass(Duration.ofSeconds(3));
            if (random.nextBoolean()) {
                machine.kill();
            } else {
                cluster.drain(machine.number);
            }
            expectApart(cluster, "seed " + seed + ": machine " + machine.number + " has left");
            cluster.world.restart(machine);
            propose(cluster, new Command.DrainMember(machine.node, false));
            expectApart(cluster, "seed " + seed + ": machine " + machine.number + " has returned");
        }
    }

    private static void expectApart(CalmCluster cluster, String after) {
        cluster.world.time.pass(SEPARATES_WITHIN);
        long grants = cluster.world.grants();
        cluster.world.time.pass(Duration.ofSeconds(3));
        List<NodeId> holders = holders(cluster);
        if (cluster.world.grants() != grants || pairs(holders) > fewestPairs(cluster, List.of())) {
            throw new NotInPlaceError(
                    "not apart and at rest after " + after + ": " + group(cluster) + "\n" + cluster.story());
        }
        assertThat(cluster.views())
                .isNotEmpty()
                .allMatch(view -> CalmCluster.findings(view).contains("VIPS_NOT_APART") == (pairs(holders) > 0));
    }

    /** Tries every placement that begins with these holders. */
    private static int fewestPairs(CalmCluster cluster, List<NodeId> begun) {
        if (begun.size() == group(cluster).size()) {
            return pairs(begun);
        }
        VipDefinition next = group(cluster).get(begun.size()).definition();
        return cluster.state().members().values().stream()
                .filter(member -> member.open() && !member.drained() && next.selects(member.name(), member.labels()))
                .map(Member::id)
                .mapToInt(node -> fewestPairs(
                        cluster, Stream.concat(begun.stream(), Stream.of(node)).toList()))
                .min()
                .orElseThrow();
    }

    /** How many pairs of VIPs share a machine. */
    private static int pairs(List<NodeId> holders) {
        return holders.stream()
                        .mapToInt(node -> Collections.frequency(holders, node) - 1)
                        .sum()
                / 2;
    }

    private static List<Vip> group(CalmCluster cluster) {
        return cluster.state().vips().values().stream()
                .filter(vip -> vip.definition().antiAffinity().isPresent())
                .toList();
    }

    private static List<NodeId> holders(CalmCluster cluster) {
        return group(cluster).stream()
                .map(vip -> vip.holder().orElseThrow(() -> new NotInPlaceError("no holder: " + vip)))
                .toList();
    }

    private static List<NodeId> nodes(CalmCluster cluster, int... machines) {
        return IntStream.of(machines)
                .mapToObj(number -> cluster.machine(number).node)
                .toList();
    }

    private static VipDefinition plain(int vip) {
        return EditedDefinition.with(
                VipDefinition.of(VipAddress.parse("10.0.0." + (150 + vip) + "/24")), "antiAffinity", "dns");
    }

    private static VipDefinition preferring(CalmCluster cluster, int vip, Preemption preemption, int... machines) {
        Map<String, Integer> priorities = new TreeMap<>();
        IntStream.of(machines).forEach(number -> priorities.put(name(cluster, number), 200 - priorities.size()));
        return plain(vip).placed(new TreeMap<>(), new TreeMap<>(priorities), preemption);
    }

    private static VipDefinition limited(CalmCluster cluster, VipDefinition vip, int... machines) {
        List<String> names = new ArrayList<>();
        IntStream.of(machines).forEach(number -> names.add(name(cluster, number)));
        return EditedDefinition.with(vip, "nodes", names);
    }

    /** Gives the member a name that a definition accepts. */
    private static String name(CalmCluster cluster, int number) {
        SimulatedMachine machine = cluster.machine(number);
        propose(cluster, new Command.AddMember(machine.node, "m" + number, machine.address));
        return cluster.name(number);
    }

    private static void define(CalmCluster cluster, int vip, VipDefinition definition) {
        propose(cluster, new Command.SetVip("ns" + vip, definition));
    }

    private static void propose(CalmCluster cluster, Command command) {
        cluster.world.raft.append(List.of(command));
    }
}
