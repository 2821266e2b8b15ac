package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.state.StateSize;
import dev.quorumvip.api.Obstacle;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Limits the heap that the obstacles in one view take. They grow with VIPs times members, which {@link StateSize} cannot limit,
 * because they depend on the members' health.
 */
final class ObstacleAllowance {
    /** How many members a shortened list names, apart from the holder. */
    private static final int FEW = 3;

    /** A name in a list, as the object that a spare parses. */
    private static final int NAME = 60;

    /** An entry of {@code unable} with its JSON, and the VIP's place in a finding. */
    private static final int INABILITY = 250;

    /** A character is in an object, in the JSON, and in the buffer from which that is copied. */
    private static final int CHARACTER = 3;

    private long bytesLeft;

    ObstacleAllowance(long bytes) {
        this.bytesLeft = bytes;
    }

    /** The allowance for one view of this process. */
    static ObstacleAllowance ofOneView() {
        return new ObstacleAllowance(StateSize.limit() / 2);
    }

    /** Returns all of a VIP's obstacles if they still fit, or else those of its last holder and a few other members. */
    Map<String, Set<Obstacle>> take(String vip, Optional<String> lastHolder, Map<String, Set<Obstacle>> byNode) {
        long bytes = 0;
        for (Map.Entry<String, Set<Obstacle>> node : byNode.entrySet()) {
            long name = (long) CHARACTER * node.getKey().length();
            for (Obstacle obstacle : node.getValue()) {
                bytes +=
                        NAME + name + (obstacle.isInability() ? INABILITY + name + (long) CHARACTER * vip.length() : 0);
            }
        }
        if (bytes <= bytesLeft) {
            bytesLeft -= bytes;
            return byNode;
        }
        Map<String, Set<Obstacle>> few = new TreeMap<>();
        byNode.forEach((node, obstacles) -> {
            if (few.size() < FEW || lastHolder.filter(node::equals).isPresent()) {
                few.put(node, obstacles);
            }
        });
        return few;
    }
}
