package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.util.List;
import java.util.UUID;

/**
 * Records that a node's disk was rolled back. A new node replaces it, and joins the same members whatever its configuration says.
 *
 * @param node the node that must not run again
 * @param contacts the members that the new node asks for admission. The first one has revealed the rollback
 */
public record RollbackRecord(long node, UUID clusterId, List<ClusterAddress> contacts) {
    public RollbackRecord {
        if (contacts.isEmpty()) {
            throw new IllegalArgumentException("the new node needs a member to ask");
        }
        contacts = List.copyOf(contacts);
    }
}
