package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program recovers agents that wait for instructions, as the Kubernetes operator does. */
@Tag("thorough")
class RecoveryByRestIT extends ClusterFixture {
    private static final String RECOVERY = "/v1/cluster/recovery";

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.start(node, cluster.optionsAlone(node).with("--await-founding")));
        for (Node node : nodes()) {
            awaitState(node, "UNFORMED");
            instruct(node, "initialPeers", nodes());
        }
    }

    @Test
    void lostMachinesThatHaveFormedTheirOldMajorityGiveUpWhenTheyHearOfTheRecovery() {
        awaitTrue("three vote", () -> haveSettled(3));
        Node survivor = node(3);
        List<Node> lost = allBut(survivor);
        String request = "{\"clusterId\":\""
                + rest(survivor).get("/v1/cluster").json().path("clusterId").asText() + "\"}";
        HttpReply refused = awaitReply(survivor, "POST", RECOVERY, request);
        assertThat(refused.json().path("reason").asText()).isEqualTo("MAJORITY_ANSWERS");

        lost.forEach(node -> cluster.agent(node).kill());
        awaitSilence();
        JsonNode plan = rest(survivor).get(RECOVERY).json();
        assertThat(plan.path("refusal").isNull()).as(plan.toString()).isTrue();
        HttpReply accepted = awaitReply(survivor, "POST", RECOVERY, request);
        assertThat(accepted.status()).as(accepted.body()).isEqualTo(202);
        // The decision is on disk, so a crash at this moment only delays it.
        cluster.agent(survivor).kill();
        cluster.start(survivor);
        assertThat(awaitServed(Instant.now())).isEqualTo(survivor);
        assertThat(awaitReply(survivor, "POST", RECOVERY, request).json()).isEqualTo(accepted.json());

        cluster.agent(survivor).kill();
        awaitSilence();
        lost.forEach(cluster::start);
        assertThat(awaitServed(Instant.now())).isIn(lost);
        cluster.start(survivor);
        for (Node node : lost) {
            awaitState(node, "UNFORMED");
            assertThat(hasAddress(node)).isFalse();
        }
        assertThat(awaitServed(Instant.now())).isEqualTo(survivor);

        instruct(lost.getFirst(), "join", List.of(survivor));
        Outcome rejoined = cluster.cli(lost.getLast(), "recover", "--rejoin");
        assertThat(rejoined.succeeded()).as(rejoined.output()).isTrue();
        awaitAllReady();
        awaitTrue("three vote again", () -> haveSettled(3));
    }

    private void instruct(Node node, String how, List<Node> addresses) {
        String body = addresses.stream()
                .map(StartOptions::clusterAddress)
                .collect(Collectors.joining("\",\"", "{\"" + how + "\":[\"", "\"]}"));
        awaitAccepted(node, "POST", "/v1/cluster", body);
    }

    private void awaitState(Node node, String state) {
        awaitTrue(
                node + " is " + state,
                () -> rest(node)
                        .tryGet("/v1/cluster")
                        .filter(reply -> reply.json().path("state").asText().equals(state))
                        .isPresent());
    }
}
