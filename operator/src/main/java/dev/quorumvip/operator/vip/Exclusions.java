package dev.quorumvip.operator.vip;

import dev.quorumvip.api.Obstacle;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.members.NodeConditions;
import java.util.List;
import java.util.Map;

/**
 * Says which part of a VirtualIP excludes a node. The agents cannot, because the operator gives them node expressions as a
 * {@code nodeSelector}.
 */
public final class Exclusions {
    private Exclusions() {}

    /** Whether the label that excludes a node from load balancers keeps the VIP from a member with these labels. */
    public static boolean isByLabel(VirtualIPSpec spec, Map<String, String> labels) {
        // The label has no effect while all members have it.
        return spec.nodeExpressions().contains(NodeExpression.NOT_EXCLUDED)
                && "false".equals(labels.get(NodeConditions.label(List.of(NodeExpression.NOT_EXCLUDED))));
    }

    /** Like {@link Obstacle#predicate}, for one member with these labels. */
    public static String predicate(Obstacle obstacle, VirtualIPSpec spec, Map<String, String> labels) {
        if (obstacle != Obstacle.NOT_SELECTED) {
            return obstacle.predicate(1);
        } else if (isByLabel(spec, labels)) {
            return "has the label " + NodeExpression.NOT_EXCLUDED.key();
        }
        return labels.entrySet().containsAll(spec.nodeSelector().entrySet())
                ? "does not match the nodeExpressions"
                : obstacle.predicate(1);
    }
}
