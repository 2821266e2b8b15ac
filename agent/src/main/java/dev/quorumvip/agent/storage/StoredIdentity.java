package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * This node's identity. It lasts as long as the data directory: if that is deleted, the agent starts as a new node.
 *
 * @param nodeId a random number from 1 to 2^53 - 1, which JavaScript can read from JSON without rounding
 * @param createdAt when the directory was created, by the wall clock, for display only
 */
public record StoredIdentity(long nodeId, Instant createdAt) {
    public StoredIdentity {
        new NodeId(nodeId); // throws if it is out of range
    }

    public NodeId id() {
        return new NodeId(nodeId);
    }

    static StoredIdentity create(RandomGenerator random, Instant now) {
        return new StoredIdentity(random.nextLong(1, NodeId.MAX_VALUE + 1), now);
    }
}
