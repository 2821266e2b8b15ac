package dev.quorumvip.api;

import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Derives obstacles from the status of an agent before 0.4.0, which reports only what members have found out by themselves. */
final class OlderAgentObstacles {
    private OlderAgentObstacles() {}

    /** Those that {@link VipStatus#unable} lacks. */
    static Set<Obstacle> of(MemberStatus member, VipSpec spec) {
        Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
        if (Boolean.FALSE.equals(member.live()) || member.session() == SessionState.NONE) {
            obstacles.add(Obstacle.NOT_LIVE);
        } else if (Boolean.FALSE.equals(member.eligible())) {
            obstacles.add(Obstacle.NOT_READY);
        }
        if (member.drained()) {
            obstacles.add(Obstacle.DRAINED);
        }
        Map<String, String> selector = Objects.requireNonNullElse(spec.nodeSelector(), Map.of());
        if (spec.nodes() != null && !spec.nodes().contains(member.name())) {
            obstacles.add(Obstacle.NOT_LISTED);
        } else if (!member.labels().entrySet().containsAll(selector.entrySet())) {
            obstacles.add(Obstacle.NOT_SELECTED);
        }
        return obstacles;
    }
}
