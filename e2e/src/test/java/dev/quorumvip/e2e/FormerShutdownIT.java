package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.packaging.FormerRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Release 0.3.0 shuts a cluster down, which leaves it with one voter. This release takes over the data directories. */
@Tag("thorough")
class FormerShutdownIT extends ClusterFixture {
    private static final FormerRelease SHRINKING = new FormerRelease("0.3.0");

    private static final String RECOVERY = "/v1/cluster/recovery";

    private Path former = Path.of("");

    @Override
    void acquire() throws Exception {
        SHRINKING.assumeInRepository();
        former = SHRINKING.launcher();
        super.acquire();
    }

    @Override
    void startAgents() {
        nodes().forEach(node -> cluster.install(node, former));
        super.startAgents();
    }

    @Test
    void theOthersNameTheLostVoterAndRecover() throws IOException {
        Node first = node(1);
        Node last = node(3);
        List<Node> others = allBut(last);
        applyAnotherVip(first);
        awaitTrue("three vote", () -> haveSettled(3));
        others.forEach(this::stop);
        assertThat(rest(last).voters()).containsExactly(rest(last).id());
        stop(last);

        nodes().forEach(node -> cluster.install(node, Launcher.path()));
        others.forEach(cluster::start);
        awaitTrue(
                "n1 names the voter", () -> statusHas(first, last + ",? (which )?does not answer.*quorumvip recover"));
        // The second machine has handed over its vote, after which 0.3.0 may keep neither its log nor the members'
        // names.
        awaitTrue("n2 gives the same advice", () -> statusHas(node(2), "does not answer.*quorumvip recover"));
        assertThat(rest(node(2)).get(RECOVERY).json().path("members"))
                .as("both other machines")
                .hasSize(2);
        Programs.Outcome recovered = cluster.cli(first, "recover", "--yes");
        assertThat(recovered.succeeded()).as(recovered.output()).isTrue();
        assertThat(awaitServed(Instant.now())).isEqualTo(first);

        // It has a quorum alone, and must not serve.
        cluster.start(last);
        awaitTrue("n3 says what to do", () -> statusHas(last, "quorumvip recover --rejoin"));
        assertThat(holder()).isEqualTo(first);
        assertThat(rest(first).get("/v1/vips/db").status()).isEqualTo(200);
    }

    /** Agents of 0.3.0 refuse the conditions that this release's command sends first. */
    private void applyAnotherVip(Node node) throws IOException {
        Path file = Files.writeString(cluster.directory().resolve("db.yaml"), "address: 10.77.0.51/24\n");
        Programs.Outcome applied = cluster.cli(node, "apply", "-f", file.toString());
        assertThat(applied.succeeded()).as(applied.output()).isTrue();
    }

    private void stop(Node node) {
        cluster.terminate(node);
        assertThat(cluster.awaitEnd(node, Cluster.PATIENCE)).hasValue(0);
    }

    private boolean statusHas(Node node, String pattern) {
        return rest(node)
                .tryGet("/v1/status")
                .filter(status -> Pattern.compile(pattern)
                        .matcher(status.json().path("warnings").toString())
                        .find())
                .isPresent();
    }
}
