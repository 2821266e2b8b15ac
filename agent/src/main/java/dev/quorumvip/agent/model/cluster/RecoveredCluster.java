package dev.quorumvip.agent.model.cluster;

import java.util.UUID;

/**
 * A cluster that a recovery has founded in place of a lost one.
 *
 * @param atEpochMillis when, by its founder's wall clock. It orders two recoveries of the same cluster, for which
 *     any order is safe, and their grant numbers
 * @param founder the survivor on which it was founded
 */
public record RecoveredCluster(UUID id, long atEpochMillis, ClusterAddress founder) {
    /** Of two different recoveries, exactly one is after the other. */
    public boolean isAfter(RecoveredCluster other) {
        return atEpochMillis != other.atEpochMillis ? atEpochMillis > other.atEpochMillis : id.compareTo(other.id) > 0;
    }
}
