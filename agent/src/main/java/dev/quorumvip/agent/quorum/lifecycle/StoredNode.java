package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import java.util.List;
import java.util.Optional;

/** The node state stored in a data directory. It determines whether that node is resumed when the agent starts. */
public record StoredNode(
        NodeId id,
        Optional<Membership> membership,
        Optional<RecoveryRecord> recovery,
        Optional<RollbackRecord> rollback) {
    /** The reason to start a new node in this directory; empty if this one is still needed. */
    public Optional<String> whyOver(boolean awaitFounding) {
        if (handsOver()) {
            return Optional.of("'quorumvip recover' is moving this node to a new cluster");
        }
        if (rollback.filter(known -> known.node() == id.value()).isPresent()) {
            return Optional.of("the data directory was rolled back to an earlier state");
        }
        if (awaitFounding && isReplaced()) {
            return Optional.of("the cluster was recovered on another machine");
        }
        return awaitFounding && isRemoved() ? Optional.of("this node was removed from its cluster") : Optional.empty();
    }

    /** Whether the agent must refuse to start with this node. */
    public boolean needsReset() {
        return isRemoved() && !isReplaced();
    }

    private boolean isRemoved() {
        return membership.filter(Membership::removed).isPresent();
    }

    /** Whether a recovery has replaced its cluster. */
    private boolean isReplaced() {
        return membership
                .flatMap(own -> recovery.filter(known -> known.retires(own.clusterId())))
                .isPresent();
    }

    /** Whether this node has started a recovery or a rejoin, which a new node must complete. */
    boolean handsOver() {
        return recovery.flatMap(RecoveryRecord::next)
                .filter(next -> next.former() == id.value())
                .isPresent();
    }

    /** The membership record that makes the new node the founder of the recovered cluster, if it has not been written yet. */
    Optional<Membership> asFounder(ClusterAddress address) {
        return recovery.filter(known ->
                        known.next().filter(RecoveryRecord.NextNode::founds).isPresent())
                .filter(known -> membership.isEmpty())
                .map(known -> new Membership(known.successor().id(), List.of(address.toString()), 1, false));
    }
}
