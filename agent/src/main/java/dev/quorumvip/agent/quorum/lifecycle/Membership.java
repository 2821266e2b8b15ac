package dev.quorumvip.agent.quorum.lifecycle;

import java.util.List;
import java.util.UUID;

/**
 * The cluster to which this node belongs.
 *
 * @param clusterId created by the founder
 * @param contacts addresses of members as IP:PORT, which the node asks for the voters if its log does not have them; its
 *     own alone if it founded the cluster and is still alone
 * @param raftIncarnation the number of this node's current Raft peer
 * @param removed whether this node was removed from the cluster and must not act as its member any more
 */
public record Membership(UUID clusterId, List<String> contacts, long raftIncarnation, boolean removed) {
    public Membership {
        contacts = List.copyOf(contacts);
        if (raftIncarnation < 0) {
            throw new IllegalArgumentException("raft incarnation " + raftIncarnation + " is negative");
        }
    }
}
