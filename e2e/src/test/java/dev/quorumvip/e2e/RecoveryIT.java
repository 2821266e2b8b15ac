package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.HttpReply;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** An administrator whose cluster of three voters and a spare has lost two voters. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecoveryIT extends ClusterFixture {
    /** The configuration names it as the first VIP, which is then changed. A recovery must not bring it back. */
    private static final String CONFIGURED = "10.77.0.49";

    private static final String TAKEN = "10.77.0.53";

    @Override
    int nodeCount() {
        return 4;
    }

    @Override
    void form() throws Exception {
        Path file = Files.writeString(
                cluster.directory().resolve("quorumvip.yaml"), "vips: {default: {address: " + CONFIGURED + "/24}}\n");
        cluster.found(nodes(), "--config", file.toString());
        awaitAllReady();
        awaitTrue("three vote", () -> haveSettled(3));
        awaitTrue("the first VIP is set", () -> !rest(node(1)).vip().isEmpty());
        serve();
    }

    @Test
    @Order(1)
    void aRestartedSurvivorExportsItsNewestDefinitionsAsUnconfirmed() {
        Node voter = voters().getFirst();
        Node spare = spare();
        set("old", "10.77.0.51");
        awaitSaved(spare, "old");
        awaitAccepted(voter, "DELETE", "/v1/vips/old", "");
        set("fresh", "10.77.0.52");
        awaitTrue("the voter has it", () -> rest(voter).get("/v1/vips/fresh").status() == 200);
        awaitSaved(spare, "fresh");
        assertThat(cluster.cli(voter, "vip", "list", "-o", "yaml").output()).doesNotContain("UNCONFIRMED");

        nodes().forEach(node -> cluster.agent(node).kill());
        List.of(voter, spare).forEach(cluster::start);
        for (Node survivor : List.of(voter, spare)) {
            awaitRest(survivor);
            // A cold agent may not have read its disk within the time of a request.
            awaitTrue(
                    survivor + " shows the newest VIP as unknown",
                    () -> rest(survivor)
                            .get("/v1/vips/fresh")
                            .json()
                            .path("state")
                            .asText()
                            .equals("UNKNOWN"));
            awaitAsserted(() -> {
                Outcome export = cluster.cli(survivor, "vip", "list", "-o", "yaml");
                assertThat(export.succeeded()).as(export.output()).isTrue();
                assertThat(export.output())
                        .contains("# UNCONFIRMED", "WARNING: UNCONFIRMED", " fresh:", " default:", CIDR)
                        .doesNotContain(" old:");
            });
            assertThat(rest(survivor).get("/v1/vips/old").status()).isEqualTo(503);
        }

        allBut(voter, spare).forEach(cluster::start);
        awaitAllReady();
        awaitServed(Instant.now());
    }

    @Test
    @Order(2)
    @Tag("thorough")
    void aMemberThatCannotHearARunningClusterDoesNotReplaceIt() {
        awaitTrue("three vote", () -> haveSettled(3));
        Node deaf = spare();
        String id = clusterId(deaf);

        assertThat(nft(
                                deaf,
                                "add table inet wall; add chain inet wall in { type filter hook input priority 0; };"
                                        + " add rule inet wall in udp dport " + StartOptions.CLUSTER_PORT + " drop")
                        .succeeded())
                .isTrue();
        expectRefusal(deaf, "accept TCP connections");
        assertThat(nft(deaf, "delete table inet wall").succeeded()).isTrue();

        deaf.namespace().ip("address", "delete", deaf.address() + "/24", "dev", Node.INTERFACE);
        expectRefusal(deaf, "quorumvip members readdress");
        deaf.namespace().ip("address", "add", deaf.address() + "/24", "dev", Node.INTERFACE);

        awaitAllReady();
        assertThat(clusterId(deaf)).isEqualTo(id);
    }

    private void expectRefusal(Node node, String reason) {
        awaitAsserted(() -> assertThat(cluster.cli(node, "status").output())
                .contains(reason)
                .doesNotContain("quorumvip recover"));
        Outcome refused = cluster.cli(node, "recover", "--yes");
        assertThat(refused.output()).contains(reason);
        assertThat(refused.exitCode()).isEqualTo(1);
    }

    @Test
    @Order(3)
    void aSurvivorRecoversAndTheOthersHoldNothingUntilTheyRejoin() throws Exception {
        awaitTrue("three vote", () -> haveSettled(3));
        Node survivor = voters().getFirst();
        Node spare = spare();
        List<Node> lost = allBut(survivor, spare);
        String former = clusterId(survivor);
        set("taken", TAKEN);
        label(survivor, "1");
        label(spare, "2");
        awaitSaved(spare, "rack");
        long grant = grant(survivor);
        Outcome refused = cluster.cli(survivor, "recover", "--yes");
        assertThat(refused.output()).contains("a majority of the voters answers");
        assertThat(refused.exitCode()).isEqualTo(1);

        lost.forEach(node -> cluster.agent(node).kill());
        awaitSilence();
        network.observer().ip("address", "add", TAKEN + "/24", "dev", Node.INTERFACE);
        Outcome unasked = cluster.cli(survivor, "recover");
        assertThat(unasked.output())
                .contains(
                        "switched off", "--yes", lost.get(0).name(), lost.get(1).name());
        assertThat(unasked.exitCode()).isEqualTo(2);
        assertThat(clusterId(survivor)).isEqualTo(former);

        Outcome recovered = cluster.cli(survivor, "recover", "--yes");
        assertThat(recovered.succeeded()).as(recovered.output()).isTrue();
        assertThat(awaitServed(Instant.now())).isEqualTo(survivor);
        assertThat(hasAddress(survivor, CONFIGURED)).isFalse();
        assertThat(grant(survivor)).isGreaterThan(grant);
        assertThat(rack(survivor)).isEqualTo("1");
        awaitTrue(
                "the probe finds the other machine",
                () -> rest(survivor).get("/v1/vips/taken").json().hasNonNull("addressConflict"));
        assertThat(hasAddress(survivor, TAKEN)).isFalse();

        lost.forEach(cluster::start);
        for (Node node : allBut(survivor)) {
            awaitTrue(node + " says what to do", () -> advises(node));
            assertThat(hasAddress(node)).isFalse();
        }
        assertThat(rest(survivor).members()).hasSize(1);
        assertThat(cluster.cli(lost.getFirst(), "recover", "--yes").output()).contains("recovered already");

        assertThat(cluster.cli(survivor, "vip", "delete", "taken").succeeded()).isTrue();
        Path saved = cluster.dataDir(spare).resolve("former-vips-" + rest(spare).id() + ".yaml");
        Outcome rejoined = cluster.cli(spare, "recover", "--rejoin");
        assertThat(rejoined.succeeded()).as(rejoined.output()).isTrue();
        assertThat(rejoined.output())
                .containsPattern("taken +missing")
                .contains(saved.getFileName().toString());
        assertThat(cluster.cli(spare, "apply", "-f", saved.toString()).output()).contains("taken created");
        awaitTrue("it has its label again", () -> rack(spare).equals("2"));
        lost.forEach(node -> awaitAccepted(node, "POST", "/v1/cluster/rejoin", ""));
        awaitAllReady();
        awaitTrue("three vote again", () -> haveSettled(3));
        assertThat(nodes())
                .extracting(this::clusterId)
                .containsOnly(clusterId(survivor))
                .doesNotContain(former);
        cluster.agent(survivor).kill();
        awaitMovedFrom(survivor);
    }

    private long grant(Node node) {
        return rest(node).get("/v1/vips/default").json().at("/holder/grant").asLong();
    }

    private List<Node> voters() {
        return nodes().stream()
                .filter(node -> rest(node(1)).voters().contains(rest(node).id()))
                .toList();
    }

    private Node spare() {
        return allBut(voters().toArray(Node[]::new)).getFirst();
    }

    private void set(String name, String address) {
        awaitAccepted(node(1), "PUT", "/v1/vips/" + name, "{\"address\":\"" + address + "/24\"}");
    }

    private void label(Node node, String rack) {
        String labels = "{\"labels\":{\"rack\":\"" + rack + "\"}}";
        awaitAccepted(node, "PUT", "/v1/members/" + node.name() + "/labels", labels);
    }

    private String rack(Node node) {
        return rest(node)
                .get("/v1/members/" + node.name())
                .json()
                .at("/labels/rack")
                .asText();
    }

    private void awaitSaved(Node spare, String word) {
        awaitTrue(spare + " has saved " + word, () -> {
            try {
                return Files.readString(cluster.dataDir(spare).resolve("definitions"))
                        .contains('"' + word + '"');
            } catch (IOException e) {
                return false;
            }
        });
    }

    private void awaitRest(Node node) {
        awaitTrue(node + " answers", () -> rest(node).tryGet("/livez").isPresent());
    }

    private String clusterId(Node node) {
        return rest(node).get("/v1/cluster").json().path("clusterId").asText();
    }

    private boolean advises(Node node) {
        return rest(node)
                .tryGet("/v1/status")
                .map(HttpReply::json)
                .filter(status -> status.path("state").asText().equals("REMOVED"))
                .map(status -> status.path("warnings"))
                .map(JsonNode::toString)
                .filter(warnings -> warnings.contains("quorumvip recover --rejoin"))
                .isPresent();
    }
}
