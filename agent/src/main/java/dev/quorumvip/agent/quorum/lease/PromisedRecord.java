package dev.quorumvip.agent.quorum.lease;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a voter must not forget. It is on disk before any answer that depends on it is sent.
 *
 * @param closedThrough for each node, the newest epoch that was closed; all older ones are closed with it
 * @param lowestVersion no renewal of an older voter-set version is acknowledged
 * @param longestPromiseNanos the longest promise ever given. For this long after a restart, the voter closes no session
 */
public record PromisedRecord(
        SortedMap<NodeId, Long> closedThrough, VoterSetVersion lowestVersion, long longestPromiseNanos) {
    public PromisedRecord {
        closedThrough = Collections.unmodifiableSortedMap(new TreeMap<>(closedThrough));
    }

    /** The record of a voter that has never voted. */
    public static PromisedRecord blank() {
        return new PromisedRecord(new TreeMap<>(), VoterSetVersion.FIRST, 0);
    }

    PromisedRecord withClosed(NodeId node, long epoch) {
        SortedMap<NodeId, Long> next = new TreeMap<>(closedThrough);
        next.merge(node, epoch, Math::max);
        return new PromisedRecord(next, lowestVersion, longestPromiseNanos);
    }

    PromisedRecord withLowestVersion(VoterSetVersion version) {
        return new PromisedRecord(closedThrough, version, longestPromiseNanos);
    }

    PromisedRecord withLongestPromise(long nanos) {
        return new PromisedRecord(closedThrough, lowestVersion, nanos);
    }
}
