package dev.quorumvip.agent.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.Json;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.ObstacleStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** 200 members, with the allowance of the shipped heap. */
class ObstacleAllowanceTest {
    private static final int SHIPPED = 16 << 20;
    private static final String HOLDER = "worker-299";

    @Test
    void keepsAllObstaclesOfAnOrdinaryCluster() {
        assertThat(view(200, Obstacle.UNHEALTHY)).allMatch(byNode -> byNode.size() == 200);
        assertThat(view(900, Obstacle.NOT_LISTED)).allMatch(byNode -> byNode.size() == 200);
    }

    @Test
    void shortensTheListsOfAFullStateButKeepsTheHolder() {
        List<Map<String, Set<Obstacle>>> view = view(4_000, Obstacle.NOT_LISTED);

        assertThat(view.getLast()).containsOnlyKeys("worker-100", "worker-101", "worker-102", HOLDER);
        assertThat(Json.bytes(view.stream().map(ObstacleStatus::of).toList()).length)
                .isLessThan(SHIPPED / 4);
    }

    private static List<Map<String, Set<Obstacle>>> view(int vips, Obstacle everywhere) {
        Map<String, Set<Obstacle>> byNode = new TreeMap<>();
        IntStream.range(100, 300).forEach(i -> byNode.put("worker-" + i, Set.of(everywhere)));
        ObstacleAllowance allowance = new ObstacleAllowance(SHIPPED);
        return IntStream.range(0, vips)
                .mapToObj(i -> allowance.take("vip-" + i, Optional.of(HOLDER), byNode))
                .toList();
    }
}
