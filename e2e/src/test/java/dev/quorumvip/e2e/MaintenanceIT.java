package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.probe.FleetProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several VIPs on a node that somebody works on: they leave it a few at a time, and come back when asked to. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
class MaintenanceIT extends SharedClusterFixture {
    private static final int OTHERS = 5;
    private static final int ALL = OTHERS + 1;
    private static final Duration ROUND = Duration.ofMillis(100);

    private FleetProbe fleet;

    /** The watched VIP, and five more with the addresses after it. */
    @Override
    void serve() throws Exception {
        fleet = FleetProbe.start(network, VIP, ALL, ROUND);
        awaitVipSet(node(1), CIDR);
        for (int i = 1; i <= OTHERS; i++) {
            awaitAccepted(node(1), "PUT", "/v1/vips/v" + i, "{\"address\":\"10.77.0.5" + i + "/24\"}");
        }
        awaitTrue("all are announced", () -> fleet.known() == ALL);
    }

    @Override
    void unform() {
        fleet.close();
    }

    @Test
    @Tag("thorough")
    void aDrainedNodeHandsOverOneAfterTheOther() throws Exception {
        gather(node(1));
        Instant at = Instant.now();
        Programs.Outcome drain = cluster.cli(node(2), "node", "drain", "n1");
        assertThat(drain.exitCode()).as(drain.output()).isZero();
        awaitTrue("the others have all", () -> held().getOrDefault("n2", 0) + held().getOrDefault("n3", 0) == ALL);
        assertMovedTogether(1, "DRAINED", node(1), at);
        assertThat(cluster.cli(node(2), "node", "undrain", "n1").exitCode()).isZero();
    }

    @Test
    @Tag("thorough")
    void aStoppingNodeHandsOverAllBeforeItEnds() throws Exception {
        gather(node(2));
        cluster.terminate(node(2));
        OptionalInt exit = cluster.awaitEnd(node(2), PATIENCE);
        assertThat(exit).hasValue(0);
        awaitTrue("the others have all", () -> fleet.indexesOf(node(2).mac()).length == 0);
        awaitTrue(
                "n1 knows why",
                () -> rest(node(1))
                                .get("/v1/vips")
                                .json()
                                .path("vips")
                                .valueStream()
                                .filter(vip ->
                                        vip.at("/lastTransition/from").asText().equals("n2")
                                                && vip.at("/lastTransition/reason")
                                                        .asText()
                                                        .equals("NODE_STOPPING"))
                                .count()
                        == ALL);
        cluster.restart(node(2));
        awaitAllReady();
    }

    @Test
    void rebalancingSpreadsThemEvenlyWithSoManyOnTheMove() throws Exception {
        for (int together = 1; together <= 2; together++) {
            gather(node(3));
            Thread.sleep(500);
            assertThat(held()).as("it stays so by itself").containsEntry("n3", ALL);
            Instant at = Instant.now();
            Programs.Outcome rebalance = cluster.cli(node(1), "rebalance", "--together", Integer.toString(together));
            assertThat(rebalance.exitCode()).as(rebalance.output()).isZero();
            awaitTrue("two on each", this::even);
            assertMovedTogether(together, "REBALANCED", node(3), at);
        }
    }

    @Test
    @Tag("thorough")
    void byPolicyTheyAreSpreadWheneverTheyAreNot() {
        gather(node(3));
        Instant at = Instant.now();
        keepSpread("always");
        awaitTrue("two on each", this::even);
        assertMovedTogether(1, "REBALANCED", node(3), at);
        cluster.kill(node(1));
        awaitTrue("three on each of the others", () -> held().equals(Map.of("n2", ALL / 2, "n3", ALL / 2)));
        cluster.restart(node(1));
        awaitAllReady();
        awaitTrue("two on each again", this::even);
        keepSpread("never");
        gather(node(2));
    }

    private void keepSpread(String policy) {
        Programs.Outcome set = cluster.cli(node(2), "rebalance", "--policy", policy);
        assertThat(set.exitCode()).as(set.output()).isZero();
    }

    /** Spread, and nobody is about to spread them once more: that would take a VIP away again which is moved by hand. */
    private boolean even() {
        return held().equals(Map.of("n1", ALL / 3, "n2", ALL / 3, "n3", ALL / 3))
                && rest(node(1)).status().path("rebalancing").path("once").asInt() == 0;
    }

    /** Has all of them moved to one node. */
    private void gather(Node node) {
        for (String name : names()) {
            move(name, node);
        }
        awaitTrue(
                "all are on " + node,
                () -> held().getOrDefault(node.name(), 0) == ALL && fleet.indexesOf(node.mac()).length == ALL);
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>(List.of("default"));
        for (int i = 1; i <= OTHERS; i++) {
            names.add("v" + i);
        }
        return names;
    }

    /** How many VIPs each node has bound, in the eyes of the first that runs. */
    private Map<String, Integer> held() {
        Map<String, Integer> held = new TreeMap<>();
        Node asked = cluster.running().getFirst();
        for (JsonNode vip : rest(asked).get("/v1/vips").json().path("vips")) {
            if (vip.path("state").asText().equals("HELD")) {
                held.merge(vip.at("/holder/name").asText(), 1, Integer::sum);
            }
        }
        return held;
    }

    /**
     * The next is asked for when the log has given the former to another node. So no entry of the log moves more than
     * {@code together}.
     */
    private void assertMovedTogether(int together, String reason, Node former, Instant since) {
        Map<String, Integer> movedByEntry = new TreeMap<>();
        for (JsonNode event : rest(former).get("/v1/events?follow=false").json().path("events")) {
            if (event.path("type").asText().equals("transition")
                    && event.path("reason").asText().equals(reason)
                    && Instant.parse(event.path("at").asText()).isAfter(since)) {
                movedByEntry.merge(event.path("id").asText().replaceFirst("-.*", ""), 1, Integer::sum);
            }
        }
        assertThat(movedByEntry.values())
                .as("moves by log entry: %s", movedByEntry)
                .isNotEmpty()
                .allSatisfy(moves -> assertThat(moves).isLessThanOrEqualTo(together));
    }
}
