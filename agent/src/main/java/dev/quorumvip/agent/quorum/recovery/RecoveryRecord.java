package dev.quorumvip.agent.quorum.recovery;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The recoveries that this machine has made or heard of. The record stays when a new node starts in the directory.
 *
 * @param successor the cluster of the newest recovery
 * @param retired the clusters that were replaced, oldest first. No node may act as their member any more
 * @param next what is left to do after {@code quorumvip recover}
 */
public record RecoveryRecord(RecoveredCluster successor, List<Retired> retired, Optional<NextNode> next) {
    public RecoveryRecord {
        retired = List.copyOf(retired);
        if (retired.isEmpty()) {
            throw new IllegalArgumentException("a recovery replaces a cluster");
        }
    }

    /**
     * A cluster that was replaced, and whom to notify of that.
     *
     * @param others its members that did not vote
     * @param olderReleases whether its members may run a release before 0.3.0
     */
    public record Retired(
            UUID clusterId, List<ClusterAddress> voters, List<ClusterAddress> others, boolean olderReleases) {
        public Retired {
            voters = List.copyOf(voters);
            others = List.copyOf(others);
        }
    }

    /**
     * A new node has to start in this directory, and to found or join the successor.
     *
     * @param former the node that it replaces
     * @param waitNanos how long the founder waits, until the leases of the retired cluster have expired
     * @param definitions what it takes over into the successor
     */
    public record NextNode(long former, boolean founds, long waitNanos, SavedDefinitions definitions) {}

    public Optional<Retired> retired(UUID clusterId) {
        return retired.stream().filter(r -> r.clusterId().equals(clusterId)).findFirst();
    }

    public boolean retires(UUID clusterId) {
        return retired(clusterId).isPresent();
    }

    public RecoveryRecord withNext(Optional<NextNode> step) {
        return new RecoveryRecord(successor, retired, step);
    }
}
