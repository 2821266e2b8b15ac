package dev.quorumvip.agent.app.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.storage.Membership;
import dev.quorumvip.agent.storage.RecoveryRecord;
import java.util.List;
import java.util.Optional;

/** What a data directory says about its node. It decides whether that node continues when the agent starts. */
public record StoredNode(NodeId id, Optional<Membership> membership, Optional<RecoveryRecord> recovery) {
    public boolean isRemoved() {
        return membership.filter(Membership::removed).isPresent();
    }

    /** Whether a recovery has replaced its cluster. */
    public boolean isReplaced() {
        return membership
                .flatMap(own -> recovery.filter(known -> known.retires(own.clusterId())))
                .isPresent();
    }

    /** Whether it has recovered or rejoined, which a new node has to complete. */
    public boolean handsOver() {
        return recovery.flatMap(RecoveryRecord::next)
                .filter(next -> next.former() == id.value())
                .isPresent();
    }

    /** The membership that makes the new node after a recovery the founder of the new cluster, if that is still to write. */
    public Optional<Membership> asFounder(ClusterAddress address) {
        return recovery.filter(known ->
                        known.next().filter(RecoveryRecord.NextNode::founds).isPresent())
                .filter(known -> membership.isEmpty())
                .map(known -> new Membership(known.successor().id(), List.of(address.toString()), 1, false));
    }
}
