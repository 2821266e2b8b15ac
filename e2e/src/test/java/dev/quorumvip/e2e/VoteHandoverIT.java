package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Machines are stopped until one is left. Drained ones hand over their votes first, and the last machine serves. Others keep them. */
class VoteHandoverIT extends ClusterFixture {
    /** After this time systemd kills an agent. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    @BeforeEach
    void prepare() {
        awaitTrue("three vote", () -> haveSettled(3));
    }

    @Test
    void afterAShutdownTheTwoThatStoppedFirstServe() {
        long version = rest(node(1)).status().path("voterSetVersion").asLong();
        int logged = cluster.agent(node(2)).output().length();
        nodes().forEach(node -> stop(List.of(node)));
        assertThat(cluster.agent(node(2)).output().substring(logged))
                .contains("the cluster will have no quorum after this node stops");

        allBut(node(3)).forEach(cluster::restart);

        awaitReady(allBut(node(3)));
        assertThat(awaitServed(Instant.now())).isNotEqualTo(node(3));
        awaitVipSet(node(1), CIDR);
        assertThat(rest(node(1)).status().path("voterSetVersion").asLong()).isEqualTo(version);
    }

    @Test
    void twoDrainedOfThreeHandOverTheirVotesAndOneOfThreeDoesNot() {
        Node last = allBut(holder()).getFirst();
        List<String> drains = allBut(last).stream()
                .map(node -> cluster.cli(last, "node", "drain", node.name()).output())
                .toList();
        assertThat(drains.getFirst()).doesNotContain("depend on");
        assertThat(drains.getLast()).contains("the cluster will depend on node " + last);
        stop(allBut(last));
        assertServesAlone(last);

        allBut(last).forEach(cluster::restart);
        allBut(last)
                .forEach(node -> assertThat(cluster.cli(last, "node", "undrain", node.name())
                                .succeeded())
                        .isTrue());
        awaitTrue("one failure is survived again", () -> survived(last) == 1 && rests(last));
        assertThat(cluster.cli(last, "status").output()).contains("survives 1 failure");

        Node other = allBut(last).getFirst();
        long version = rest(other).status().path("voterSetVersion").asLong();
        stop(List.of(last));
        awaitTrue("no failure is survived", () -> survived(other) == 0);
        assertThat(rest(other).status().path("voterSetVersion").asLong()).isEqualTo(version);
    }

    @Test
    void theOnlyVoterOfTwoIsDrainedOrStopped() {
        awaitAccepted(node(1), "DELETE", "/v1/members/n3", "");
        awaitTrue(
                "two members",
                () -> rest(node(1)).members().count() == 2
                        && rest(node(1)).voters().size() == 1);
        cluster.kill(node(3));
        Node first = rest(node(1)).voters().contains(rest(node(1)).id()) ? node(1) : node(2);
        Node second = allBut(first, node(3)).getFirst();

        Programs.Outcome drain = cluster.cli(first, "node", "drain", first.name());
        assertThat(drain.succeeded()).as(drain.output()).isTrue();
        cluster.kill(first);
        assertServesAlone(second);

        cluster.restart(first);
        awaitReady(List.of(first));
        awaitAccepted(second, "POST", "/v1/members/" + first + "/undrain", "");
        awaitTrue("the metric says 0", () -> rest(second).metric("quorumvip_failure_tolerance", "") == 0);
        assertThat(cluster.cli(second, "status").output())
                .contains("survives 0 failures", second + " is the only voter; add a third machine");

        stop(List.of(second));
        assertServesAlone(first);
    }

    private void stop(List<Node> stopped) {
        stopped.forEach(cluster::terminate);
        stopped.forEach(node -> assertThat(cluster.awaitEnd(node, STOP_TIMEOUT)).hasValue(0));
    }

    /** It serves for longer than a lease, and the log takes entries. */
    private void assertServesAlone(Node node) {
        awaitTrue(node + " answers", probe.answersFromNowOn(node.mac()::equals));
        assertThat(awaitServed(Instant.now().plusSeconds(1))).isEqualTo(node);
        awaitVipSet(node, CIDR);
        assertThat(rest(node).voters()).containsExactly(rest(node).id());
    }

    private int survived(Node node) {
        return rest(node).status().at("/failureTolerance/failures").asInt(-1);
    }

    private boolean rests(Node node) {
        JsonNode changing = rest(node).status().at("/failureTolerance/changing");
        return changing.isBoolean() && !changing.asBoolean();
    }
}
