package dev.quorumvip.agent.model.cluster;

import org.jspecify.annotations.Nullable;

/**
 * A node's open membership in the lease protocol.
 *
 * @param node whose session it is
 * @param epoch the durable sequence number under which the node opened it; a later session has a larger one
 */
public record SessionId(NodeId node, long epoch) implements Comparable<SessionId> {
    public SessionId {
        if (epoch < 1) {
            throw new IllegalArgumentException("session epoch " + epoch + " is below 1");
        }
    }

    /** By hand, as {@link NodeId#equals}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SessionId session && epoch == session.epoch && node.equals(session.node);
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + Long.hashCode(epoch);
    }

    @Override
    public int compareTo(SessionId other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : Long.compare(epoch, other.epoch);
    }

    @Override
    public String toString() {
        return node + "/" + epoch;
    }
}
