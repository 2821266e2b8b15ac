package dev.quorumvip.api;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Members that have the same obstacle for a virtual IP.
 *
 * @param reason A code such as NOT_LIVE, DRAINED, NOT_SELECTED, UNHEALTHY or CUT_OFF. Later releases may add codes.
 * @param nodes The members' names.
 * @param text The reason in words that follow the names, such as "are drained".
 */
public record ObstacleStatus(String reason, List<String> nodes, String text) {
    public ObstacleStatus {
        nodes = List.copyOf(nodes);
    }

    /** Groups members by their obstacles, the most fundamental obstacle first. */
    public static List<ObstacleStatus> of(Map<String, Set<Obstacle>> byNode) {
        Map<Obstacle, List<String>> nodes = new EnumMap<>(Obstacle.class);
        byNode.forEach((node, obstacles) -> obstacles.forEach(obstacle ->
                nodes.computeIfAbsent(obstacle, first -> new ArrayList<>()).add(node)));
        return nodes.entrySet().stream()
                .map(each -> new ObstacleStatus(
                        each.getKey().name(),
                        each.getValue(),
                        each.getKey().predicate(each.getValue().size())))
                .toList();
    }
}
