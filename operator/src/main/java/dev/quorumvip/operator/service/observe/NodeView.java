package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.AddressRange;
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
 * @param withoutNetwork the nodes that have the condition NetworkUnavailable
 * @param subnets the subnets of each interface of a node; empty if its agent does not answer. May call that agent
 */
public record NodeView(
        QuorumView agents,
        Function<ServiceKey, Set<String>> endpoints,
        Set<String> withoutNetwork,
        Function<String, Map<String, List<String>>> subnets) {

    /** The obstacles that keep a VIP from a member. */
    public List<Obstacle> obstacles(VipStatus vip, String member) {
        return vip.obstaclesByNode().getOrDefault(member, Set.of()).stream()
                .filter(Obstacle::excludes)
                .toList();
    }

    /** The subnets of all nodes whose agent answers. */
    public List<AddressRange> allSubnets() {
        return agents.members().keySet().stream()
                .flatMap(node -> subnets.apply(node).values().stream())
                .flatMap(List::stream)
                .distinct()
                .map(AddressRange::network)
                .toList();
    }
}
