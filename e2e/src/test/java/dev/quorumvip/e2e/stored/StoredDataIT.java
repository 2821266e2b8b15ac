package dev.quorumvip.e2e.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts agents on the data directories that the releases have written. */
@Tag("thorough")
@SuppressWarnings("NullAway.Init") // each test begins with unpack
class StoredDataIT {
    private static final String WEB = "10.77.0.50";

    /** An agent raises a lower level to this one, whatever members are missing. */
    private static final int BASE_LEVEL = 5;

    private Cluster cluster;
    private WireProbe probe;
    private Reported reported;
    private Instant begun;

    private void unpack(StoredCluster stored, String directory) throws Exception {
        TestNetwork network = TestNetwork.create(4);
        cluster = Cluster.withLongLease(network, "StoredDataIT-" + directory);
        probe = WireProbe.start(network, WEB);
        begun = Instant.now();
        reported = stored.unpack(cluster.directory());
    }

    @AfterEach
    void neverTwoHolders() {
        try {
            assertThat(new RecordingVerdict(probe.recording(begun, Instant.now())).doubleAnswers())
                    .isEmpty();
        } finally {
            probe.close();
            cluster.close();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.quorumvip.e2e.stored.Fixtures#all")
    void theClusterContinuesWithAllThatItHad(StoredCluster stored) throws Exception {
        unpack(stored, stored.toString());
        List<Node> nodes = cluster.nodes().stream()
                .filter(node -> Files.isDirectory(cluster.dataDir(node)))
                .toList();
        nodes.forEach(this::start);

        assertThat(cluster.awaitReady(nodes, Cluster.PATIENCE))
                .as(cluster::condition)
                .isTrue();
        AgentRest agent = cluster.rest(nodes.getFirst());
        awaitHeld(agent);
        assertThat(probe.awaitAnswer(Instant.now(), Cluster.PATIENCE)).isPresent();
        Reported now = Reported.by(agent);
        assertThat(now.featureLevel()).isGreaterThanOrEqualTo(Math.max(BASE_LEVEL, reported.featureLevel()));
        assertVips(now);
        assertThat(now.members().stream().map(StoredDataIT::settings))
                .containsExactlyInAnyOrderElementsOf(
                        reported.members().stream().map(StoredDataIT::settings).toList());
        cluster.awaitAccepted(() -> agent.request("PUT", "/v1/vips/new", "{\"address\":\"10.77.0.70/24\"}"));
    }

    @Test
    void theOthersRecoverWithoutTheOnlyVoterOfAShutdown() throws Exception {
        unpack(new StoredCluster("0.3.0", Situation.SHUTDOWN), "lost-voter");
        Node first = cluster.nodes().get(0);
        Node second = cluster.nodes().get(1);
        Node voter = cluster.nodes().get(2);
        assertThat(reported.members()).filteredOn(Reported::isVoter).containsExactly(reported.member(voter));

        start(first);
        start(second);
        awaitWarning(first, voter + ",? (which )?does not answer.*quorumvip recover");
        // The second machine has handed over its vote, and may have neither a log nor the members' names.
        awaitWarning(second, "does not answer.*quorumvip recover");
        assertThat(cluster.rest(second).get("/v1/cluster/recovery").json().path("members"))
                .as("both other machines")
                .hasSize(2);
        Programs.Outcome recovered = cluster.cli(first, "recover", "--yes");
        assertThat(recovered.succeeded()).as(recovered.output()).isTrue();
        assertThat(holder()).isEqualTo(first);

        // It has a quorum alone, and must not serve.
        start(voter);
        awaitWarning(voter, "quorumvip recover --rejoin");
        assertThat(holder()).isEqualTo(first);
        assertThat(names(Reported.by(cluster.rest(first)))).isEqualTo(names(reported));
    }

    private void start(Node node) {
        StoredCluster.start(cluster, node, reported);
    }

    /** Waits until the VIPs that were held have been assigned again. Grant numbers never go back. */
    private void awaitHeld(AgentRest agent) {
        long lastGrant = reported.vips().stream()
                .mapToLong(vip -> vip.at("/holder/grant").asLong())
                .max()
                .orElseThrow();
        for (JsonNode vip : reported.vips()) {
            if (isHeld(vip)) {
                String path = "/v1/vips/" + vip.path("name").asText();
                cluster.awaitTrue(path + " is held under a new grant", () -> {
                    JsonNode now = agent.get(path).json();
                    return isHeld(now) && now.at("/holder/grant").asLong() > lastGrant;
                });
            }
        }
    }

    private void assertVips(Reported now) {
        assertThat(names(now)).isEqualTo(names(reported));
        for (JsonNode before : reported.vips()) {
            assertThat(now.vips())
                    .filteredOn(vip -> vip.path("name").equals(before.path("name")))
                    .singleElement()
                    .satisfies(vip -> Fixtures.assertHas(
                            vip, before.<ObjectNode>deepCopy().retain("revision", "spec")));
        }
    }

    /** The uncommitted VIP exists only if its node is elected first. */
    private static List<String> names(Reported state) {
        return state.vips().stream()
                .map(vip -> vip.path("name").asText())
                .filter(name -> !name.equals(Reported.UNCOMMITTED_VIP))
                .toList();
    }

    private static boolean isHeld(JsonNode vip) {
        return vip.path("state").asText().equals("HELD");
    }

    private static JsonNode settings(JsonNode member) {
        return member.<ObjectNode>deepCopy().retain("id", "name", "address", "labels", "drained");
    }

    private Node holder() throws InterruptedException {
        return probe.awaitAnswer(Instant.now(), Cluster.PATIENCE)
                .flatMap(answer -> cluster.nodeOf(answer.mac()))
                .orElseThrow(() -> new AssertionError("no answer for the VIP\n" + cluster.condition()));
    }

    private void awaitWarning(Node node, String pattern) {
        cluster.awaitTrue(
                node + " warns: " + pattern,
                () -> cluster.rest(node)
                        .tryGet("/v1/status")
                        .filter(status -> Pattern.compile(pattern)
                                .matcher(status.json().path("warnings").toString())
                                .find())
                        .isPresent());
    }
}
