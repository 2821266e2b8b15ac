package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import java.util.List;
import java.util.Optional;

/** What a data directory says about its node. It decides whether that node continues when the agent starts. */
public record StoredNode(NodeId id, Optional<Membership> membership, Optional<RecoveryRecord> recovery) {
    /** The reason to start a new node in this directory; empty if this one is still needed. */
    public Optional<String> whyOver(boolean awaitFounding) {
        if (handsOver()) {
            return Optional.of("'quorumvip recover' is moving this node to a new cluster");
        }
        if (awaitFounding && isReplaced()) {
            return Optional.of("the cluster was recovered on another machine");
        }
        return awaitFounding && isRemoved() ? Optional.of("this node was removed from its cluster") : Optional.empty();
    }

    /** Whether an agent that continues this node has to refuse to start. */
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

    /** Whether it has recovered or rejoined, which a new node has to complete. */
    boolean handsOver() {
        return recovery.flatMap(RecoveryRecord::next)
                .filter(next -> next.former() == id.value())
                .isPresent();
    }

    /** The membership that makes the new node after a recovery the founder of the new cluster, if that is still to write. */
    Optional<Membership> asFounder(ClusterAddress address) {
        return recovery.filter(known ->
                        known.next().filter(RecoveryRecord.NextNode::founds).isPresent())
                .filter(known -> membership.isEmpty())
                .map(known -> new Membership(known.successor().id(), List.of(address.toString()), 1, false));
    }
}
