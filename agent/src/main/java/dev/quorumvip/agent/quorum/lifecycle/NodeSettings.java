package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.List;
import java.util.SortedMap;

/**
 * How a node gets into a cluster, as its configuration says.
 *
 * @param foundingVips what a cluster begins with that this node founds
 */
public record NodeSettings(
        String name,
        boolean awaitFounding,
        List<ClusterAddress> initialPeers,
        List<ClusterAddress> join,
        SortedMap<String, VipDefinition> foundingVips) {}
