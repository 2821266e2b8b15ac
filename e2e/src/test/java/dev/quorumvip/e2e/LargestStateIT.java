package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.StateLimitIT.PATIENCE;
import static dev.quorumvip.e2e.StateLimitIT.VOTERS;
import static dev.quorumvip.e2e.StateLimitIT.awaitHeld;
import static dev.quorumvip.e2e.StateLimitIT.fill;
import static dev.quorumvip.e2e.StateLimitIT.json;
import static dev.quorumvip.e2e.StateLimitIT.readEveryRoute;
import static dev.quorumvip.e2e.StateLimitIT.survives;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.StateLimitIT.Dimension;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link StateLimitIT} in every dimension, and above the limit. Four agents with such a state need all processors. */
@Tag("thorough")
@Tag("size")
class LargestStateIT {
    @ParameterizedTest
    @EnumSource(to = "CA_BUNDLES")
    void survivesAStateThatIsFullOf(Dimension dimension) throws Exception {
        // The fourth node is a spare, which gets the whole state and its status from the leader.
        survives(dimension, VOTERS + 1);
    }

    /** As much as ended an agent of 0.5.0, which had no limit. Here, a larger heap lets it in. */
    @Test
    void aStateAboveTheLimitOpensAndCanBeReduced() throws Exception {
        try (TestNetwork network = TestNetwork.create(1);
                Cluster cluster = Cluster.withLongLease(network, "LargestStateIT")) {
            Node node = cluster.nodes().getFirst();
            cluster.javaOptions("-Xmx320m");
            cluster.found(cluster.nodes());
            assertThat(cluster.awaitFounded(PATIENCE)).isTrue();
            int vips = fill(cluster, node, Dimension.UNUSED_CA_BUNDLES);
            assertThat(vips).isGreaterThan(200);
            cluster.kill(node);

            cluster.javaOptions("");
            cluster.start(node);
            awaitHeld(cluster, vips);
            readEveryRoute(cluster, node);
            assertThat(cluster.rest(node)
                            .request("PUT", "/v1/vips/more", json(Map.of("address", "10.79.0.1/32")))
                            .body())
                    .contains("STATE_FULL");
            cluster.awaitAccepted(() -> cluster.rest(node).request("DELETE", "/v1/vips/v1", ""));
            awaitHeld(cluster, vips - 1);
        }
    }
}
