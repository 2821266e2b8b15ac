package dev.quorumvip.agent.storage;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What this node has promised as a voter. It is written before the node answers.
 *
 * @param closedThrough for each node id, the epoch of the last session that this voter closed. It acknowledges no
 *     renewals of that session and earlier ones
 * @param minVoterSetVersion the lowest voter-set version whose renewals this voter still acknowledges
 * @param maxPromiseNanos the longest time for which this voter has ever promised not to close a session. After a
 *     restart, it closes no session for that long
 */
public record VoterPromises(Map<Long, Long> closedThrough, long minVoterSetVersion, long maxPromiseNanos) {
    /** The record of a new data directory. */
    public static final VoterPromises NONE = of(PromisedRecord.blank());

    public VoterPromises {
        closedThrough = Map.copyOf(closedThrough);
        if (minVoterSetVersion < 1 || maxPromiseNanos < 0) {
            throw new IllegalArgumentException(
                    "the voter-set version must be at least 1, and the promise duration must not be negative");
        }
    }

    /** Converts the promises to their form on disk. */
    public static VoterPromises of(PromisedRecord promised) {
        Map<Long, Long> closes = new HashMap<>();
        promised.closedThrough().forEach((node, epoch) -> closes.put(node.value(), epoch));
        return new VoterPromises(closes, promised.lowestVersion().value(), promised.longestPromiseNanos());
    }

    /** Converts the promises from their form on disk. */
    public PromisedRecord toPromisedRecord() {
        SortedMap<NodeId, Long> closes = new TreeMap<>();
        closedThrough.forEach((node, epoch) -> closes.put(new NodeId(node), epoch));
        return new PromisedRecord(closes, new VoterSetVersion(minVoterSetVersion), maxPromiseNanos);
    }
}
