package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.List;
import java.util.SortedMap;

/**
 * The settings for founding or joining a cluster.
 *
 * @param foundingVips the initial VIPs of a cluster that this node founds
 */
public record NodeSettings(
        String name,
        boolean awaitFounding,
        List<ClusterAddress> initialPeers,
        List<ClusterAddress> join,
        SortedMap<String, VipDefinition> foundingVips) {}
