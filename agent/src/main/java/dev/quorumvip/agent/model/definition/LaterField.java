package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.cluster.FeatureLevel;

/**
 * A field of a definition that agents of the first release cannot read.
 *
 * @param name as clients write it
 * @param level what the cluster must have for it
 */
public record LaterField(String name, FeatureLevel level) {}
