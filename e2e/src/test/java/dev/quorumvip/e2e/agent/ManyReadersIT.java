package dev.quorumvip.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status of a thousand VIPs has almost a megabyte, and an agent's heap has 48. */
@Tag("thorough")
@Tag("size")
class ManyReadersIT {
    private static final int VIPS = 1_000;
    private static final int READERS = 40;
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Test
    void anAgentSurvivesReadersThatKeepTheirConnections() throws Exception {
        Path place = Path.of("target", "e2e", getClass().getSimpleName()).toAbsolutePath();
        List<HttpExchange> readers = new ArrayList<>();
        try (TestNetwork network = TestNetwork.create(1);
                Cluster cluster = Cluster.on(network, place)) {
            Node node = cluster.nodes().getFirst();
            cluster.found(cluster.nodes(), "--failover-profile", "conservative");
            assertThat(cluster.awaitFounded(LIMIT)).as("the agent is ready").isTrue();
            new Fleet(cluster, VIPS).define();

            cluster.awaitTrue(
                    "all are held",
                    () -> cluster.rest(node)
                                    .status()
                                    .path("vips")
                                    .valueStream()
                                    .filter(vip -> vip.path("state").asText().equals("HELD"))
                                    .count()
                            == VIPS);
            InetSocketAddress rest = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), StartOptions.HTTP_PORT);
            while (readers.size() < READERS) {
                HttpExchange reader = HttpExchange.open(node.namespace(), rest, Optional.empty(), LIMIT);
                readers.add(reader);
                assertThat(reader.get("/v1/status").json().path("vips")).hasSize(VIPS);
            }
            assertThat(cluster.agent(node).isAlive()).isTrue();
        } finally {
            readers.forEach(HttpExchange::close);
        }
    }
}
