package dev.quorumvip.agent.status;

import dev.quorumvip.agent.status.catalogue.ObstacleText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipStatus;
import java.util.Optional;
import java.util.Set;

/** Checks a move against the obstacles in the status. */
public final class Obstacles {
    private Obstacles() {}

    /** Why a move of the VIP to this member would not happen; empty if it would, or if that is not known yet. */
    public static Optional<String> ofMove(VipStatus vip, MemberStatus to) {
        if (vip.holder() != null && vip.holder().id() == to.id()) {
            return Optional.empty(); // cancels a pending move
        }
        if (Boolean.TRUE.equals(vip.spec().paused())) {
            return Optional.of(
                    "virtual IP " + vip.name() + " is paused: run 'quorumvip vip resume " + vip.name() + "' first");
        }
        Set<Obstacle> obstacles = vip.obstaclesByNode().getOrDefault(to.name(), Set.of());
        // The state machine rejects drained and excluded members itself. A member with a session is alive, even if this
        // node does not hear from it.
        boolean unheard = obstacles.contains(Obstacle.NOT_LIVE) && to.session() == SessionState.OPEN;
        return unheard || to.drained() || obstacles.stream().anyMatch(Obstacle::isIntended)
                ? Optional.empty()
                : obstacles.stream()
                        .filter(Obstacle::needsAction)
                        .filter(obstacle -> obstacle != Obstacle.UNANSWERED) // only a move shows that it is over
                        .findFirst()
                        .map(obstacle ->
                                ObstacleText.refusedMove(vip.name(), vip.spec().owner() != null, to.name(), obstacle));
    }
}
