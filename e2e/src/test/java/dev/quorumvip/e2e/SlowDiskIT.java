package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.SlowDisks;
import dev.quorumvip.e2e.net.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The disks are slow from the first start. A founding ballot and an election take longer than their usual timeouts. */
@Tag("thorough")
class SlowDiskIT extends ClusterFixture {
    private Optional<SlowDisks> disks = Optional.empty();

    @Override
    void form() throws Exception {
        disks = Optional.of(SlowDisks.install(cluster, cluster.directory()));
        disks.orElseThrow().delayBy(Duration.ofMillis(200));
        super.form();
    }

    @Test
    void isFoundedAndSurvivesItsLeaderWithoutOfferingARecovery() {
        Node leader = cluster.awaitPresent("a leader", cluster::leader);
        List<Node> others = allBut(leader);

        disks.orElseThrow().delayBy(Duration.ofMillis(700));
        cluster.agent(leader).kill();

        cluster.awaitTrue("a change is committed", () -> {
            assertThat(others)
                    .allSatisfy(node ->
                            assertThat(rest(node).get("/v1/status").body()).doesNotContain("quorumvip recover"));
            return rest(others.getFirst())
                            .request("PUT", "/v1/vips/other", "{\"address\":\"10.77.0.61/24\"}")
                            .status()
                    == 202;
        });
        awaitServed(Instant.now());
    }
}
