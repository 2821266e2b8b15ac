package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.finding.Obstacle;
import dev.quorumvip.agent.status.catalogue.ObstacleText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out why a member cannot hold a VIP now. */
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
        // The log refuses drained and excluded members itself. One with a session is alive, also if this node does not
        // hear it.
        boolean unheard = Boolean.FALSE.equals(to.live()) && to.session() == SessionState.OPEN;
        return unheard || to.drained() || exclusion(to, vip).isPresent()
                ? Optional.empty()
                : of(to, vip)
                        .filter(obstacle -> obstacle != Obstacle.Plain.UNCHECKED)
                        .map(obstacle ->
                                ObstacleText.refusedMove(vip.name(), vip.spec().owner() != null, to.name(), obstacle));
    }

    static Optional<Obstacle> of(MemberStatus member, VipStatus vip) {
        if (Boolean.FALSE.equals(member.live()) || member.session() == SessionState.NONE) {
            return Optional.of(Obstacle.Plain.SILENT);
        } else if (member.drained()) {
            return Optional.of(Obstacle.Plain.DRAINED);
        }
        return exclusion(member, vip)
                .or(() -> Optional.of(Obstacle.Plain.INELIGIBLE).filter(any -> Boolean.FALSE.equals(member.eligible())))
                .or(() -> reported(member.name(), vip));
    }

    /** Why the VIP's definition excludes the member. */
    static Optional<Obstacle> exclusion(MemberStatus member, VipStatus vip) {
        List<String> nodes = vip.spec().nodes();
        if (nodes != null && !nodes.contains(member.name())) {
            return Optional.of(new Obstacle.NotListed(nodes));
        }
        Map<String, String> selector = Objects.requireNonNullElse(vip.spec().nodeSelector(), Map.of());
        return member.labels().entrySet().containsAll(selector.entrySet())
                ? Optional.empty()
                : Optional.of(Obstacle.Plain.NOT_SELECTED);
    }

    /** What the node itself has reported. */
    static Optional<Obstacle> reported(String node, VipStatus vip) {
        return vip.unable().stream()
                .filter(unable -> unable.node().equals(node))
                .findFirst()
                .map(unable -> ofReason(unable.reason()));
    }

    private static Obstacle ofReason(String reason) {
        return Stream.of(Obstacle.Plain.values())
                .filter(known -> known.name().equals(reason))
                .map(Obstacle.class::cast)
                .findFirst()
                .orElseGet(() -> new Obstacle.Unrecognised(reason));
    }
}
