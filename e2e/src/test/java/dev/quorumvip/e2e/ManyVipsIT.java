package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Fleet;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.FleetLog;
import dev.quorumvip.e2e.probe.FleetProbe;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many VIPs on five nodes, of which one dies; {@code bin/bench scale} does it with very many. */
@Tag("thorough")
class ManyVipsIT {
    private static final int NODES = 5;
    private static final int VIPS = 50;
    private static final Duration ROUND = Duration.ofMillis(50);

    /** Of so many it is watched whether two nodes answer. */
    private static final int WATCHED = 6;

    private final List<RecordingVerdict.DoubleAnswer> twice = new ArrayList<>();

    private void neverTwo() {
        assertThat(twice).as("two nodes answered for one VIP").isEmpty();
    }

    @Test
    void spreadsThemEvenlyAndMovesOnlyThoseOfANodeThatDies() throws Exception {
        try (TestNetwork network = TestNetwork.create(NODES);
                Cluster cluster = Cluster.withLongLease(network, getClass().getSimpleName());
                FleetProbe probe = FleetProbe.start(network, Fleet.FIRST_ADDRESS, VIPS, ROUND)) {
            cluster.found(cluster.nodes());
            assertThat(cluster.awaitFounded(PATIENCE))
                    .as("all agents are ready")
                    .isTrue();
            cluster.awaitTrue(
                    "each knows that all others can hold VIPs",
                    () -> cluster.nodes().stream()
                            .allMatch(node -> cluster.rest(node)
                                            .members()
                                            .filter(member -> !member.path("self")
                                                            .asBoolean()
                                                    && member.path("eligible").asBoolean())
                                            .count()
                                    == NODES - 1));
            watching(network, () -> defineAndKill(cluster, probe));
        }
        neverTwo();
    }

    /** Notes if two nodes answer meanwhile for one of those VIPs that are watched. */
    private void watching(TestNetwork network, Callable<?> meanwhile) throws Exception {
        List<WireProbe> watches = new ArrayList<>();
        Instant begun = Instant.now();
        try {
            for (int i = 0; i < WATCHED; i++) {
                watches.add(WireProbe.startAsking(network, Fleet.address(i * VIPS / WATCHED), Duration.ofMillis(20)));
            }
            meanwhile.call();
        } finally {
            for (WireProbe watch : watches) {
                watch.close();
                twice.addAll(new RecordingVerdict(watch.recording(begun, Instant.now())).doubleAnswers());
            }
        }
    }

    private static Node defineAndKill(Cluster cluster, FleetProbe probe) throws Exception {
        new Fleet(cluster, VIPS).define();
        cluster.awaitTrue("all are announced", () -> probe.known() == VIPS);
        assertThat(cluster.nodes())
                .as("each has a fifth of them, give or take one")
                .allSatisfy(node ->
                        assertThat(probe.indexesOf(node.mac())).hasSizeBetween(VIPS / NODES - 1, VIPS / NODES + 1));

        probe.ping(true);
        cluster.awaitTrue("all answer", () -> answered(probe.log(), 3));
        return killOne(cluster, probe);
    }

    private static Node killOne(Cluster cluster, FleetProbe probe) {
        List<Node> leaders = new ArrayList<>();
        cluster.awaitTrue(
                "there is a leader", () -> cluster.leader().map(leaders::add).isPresent());
        Node leader = leaders.getFirst();
        Node victim = cluster.nodes().stream()
                .filter(node -> !node.equals(leader))
                .max(Comparator.comparing(Node::name))
                .orElseThrow();
        Set<Integer> moving = new HashSet<>();
        IntStream.of(probe.indexesOf(victim.mac())).forEach(moving::add);
        FleetLog log = probe.log();
        long from = log.next() - 1;
        cluster.kill(victim);
        cluster.awaitTrue(
                "others have what " + victim + " had",
                () -> probe.indexesOf(victim.mac()).length == 0 && answered(log, 10));
        long to = log.next() - 3;
        assertThat(IntStream.range(0, VIPS).filter(index -> !moving.contains(index)))
                .as("replies of the VIPs of other nodes")
                .allSatisfy(index -> assertThat(log.lost(index, from, to)).isZero());
        assertThat(probe.missedFrames()).as("frames that the probe did not see").isZero();
        return victim;
    }

    /** Whether all answered in each of the last rounds, but for those whose replies may still be under way. */
    private static boolean answered(FleetLog log, int rounds) {
        long to = log.next() - 3;
        return to >= rounds && IntStream.range(0, VIPS).allMatch(index -> log.lost(index, to - rounds, to) == 0);
    }
}
