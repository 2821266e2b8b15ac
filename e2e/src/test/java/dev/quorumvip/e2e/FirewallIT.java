package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The holder's firewall drops a part of the cluster's traffic. The VIP moves, although the node is still heard. */
class FirewallIT extends SharedClusterFixture {

    /** Longer than a blocked node takes to open its next session. */
    private static final Duration STAYS = Duration.ofSeconds(5);

    @ParameterizedTest(name = "{0}: {1} of {2}")
    @CsvSource({"follower, input, udp", "follower, input, 'udp, tcp'", "leader, input, udp", "leader, output, udp"})
    void theVipMovesAndStaysAway(String role, String hook, String protocols) throws Exception {
        Node blocked = holderAs(role);
        Node successor;
        drop(blocked, hook, protocols);
        try {
            successor = awaitMovedFrom(blocked);
            Instant moved = Instant.now();
            Thread.sleep(STAYS);
            assertUninterrupted(successor, moved);
        } finally {
            nft(blocked, "delete table inet firewall");
        }
        awaitAllReady();
        assertThat(holder()).isEqualTo(successor);
    }

    @Test
    void aVoterThatGetsNoLogShowsAndPatchesTheCurrentDefinition() {
        Node lagging = holderAs("follower");
        Node other = allBut(lagging).getFirst();
        String rule = "table inet firewall { chain raft { type filter hook input priority 0; tcp dport %d drop; }; }";
        assertThat(nft(lagging, rule.formatted(StartOptions.CLUSTER_PORT)).succeeded())
                .isTrue();
        try {
            succeeds(other, "vip", "set", "late", "10.77.0.70/24");
            awaitTrue("it is shown", () -> rest(lagging).get("/v1/vips/late").status() == 200);
            succeeds(other, "vip", "patch", "late", "10.77.0.70/24", "10.77.0.71/24");
            succeeds(lagging, "vip", "patch", "late", "--priority", "n1=150");

            awaitTrue(
                    "it is patched",
                    () -> rest(other)
                            .get("/v1/vips/late")
                            .json()
                            .at("/spec/priorities")
                            .has("n1"));
            assertThat(rest(other).get("/v1/vips/late").json().path("addresses"))
                    .hasSize(2);
        } finally {
            nft(lagging, "delete table inet firewall");
        }
        succeeds(other, "vip", "delete", "late");
        awaitAllReady();
    }

    private void succeeds(Node node, String... command) {
        Programs.Outcome outcome = cluster.cli(node, command);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }

    /** Moves the VIP to a node with this role. */
    private Node holderAs(String role) {
        // With a VIP on each node, the leader has no reason to hand over its leadership.
        for (int number = 1; number <= nodeCount(); number++) {
            String address = "10.77.0.6" + number;
            String vip = "own" + number;
            cluster.awaitAccepted(
                    () -> rest(node(1)).request("PUT", "/v1/vips/" + vip, "{\"address\":\"" + address + "/24\"}"));
            bring(vip, address, node(number));
        }
        Node leader = cluster.awaitPresent("a leader", () -> leaderSeenBy(node(1)));
        Node node = role.equals("leader") ? leader : allBut(leader).getFirst();
        bring("default", VIP, node);
        awaitTrue(node + " answers", probe.answersFromNowOn(node.mac()::equals));
        return node;
    }

    private void bring(String vip, String address, Node to) {
        awaitTrue(vip + " is on " + to, () -> {
            boolean there = hasAddress(to, address);
            if (!there) {
                rest(to).request("POST", "/v1/vips/" + vip + "/move", "{\"to\":\"" + to + "\"}");
            }
            return there;
        });
    }

    private static void drop(Node node, String hook, String protocols) {
        Programs.Outcome outcome = nft(node, """
                table inet firewall {
                    chain cluster {
                        type filter hook %1$s priority 0
                        meta l4proto { %2$s } th dport %3$d drop
                        meta l4proto { %2$s } th sport %3$d drop
                    }
                }
                """.formatted(hook, protocols, StartOptions.CLUSTER_PORT));
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }
}
