package dev.quorumvip.operator.service;

import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * What one pass knows about the nodes.
 *
 * @param endpoints the nodes on which a Service has ready endpoints
 * @param subnets the subnets of each interface of a node; empty if its agent does not answer. May call that agent
 */
record NodeView(
        QuorumView agents,
        Function<ServiceKey, Set<String>> endpoints,
        Function<String, Map<String, List<String>>> subnets) {

    /** The obstacles that keep a VIP from a member. */
    List<Obstacle> obstacles(VipStatus vip, String member) {
        return vip.obstaclesByNode(agents.members().values()).getOrDefault(member, Set.of()).stream()
                .filter(Obstacle::excludes)
                .toList();
    }
}
