package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.Set;
import java.util.SortedMap;

/**
 * The VIPs as this node knows them, also without a replica of the log.
 *
 * @param selecting the names of those that this node may hold
 */
public record KnownVips(SortedMap<String, VipDefinition> all, Set<String> selecting) {}
