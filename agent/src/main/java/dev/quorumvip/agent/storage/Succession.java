package dev.quorumvip.agent.storage;

import java.util.List;

/**
 * Records that the node of this directory was given up and a new one has to start in it. The record exists until the
 * new one is complete, so that a crash in between does no harm.
 *
 * @param former the node that belonged to a cluster; at most one, and none if no node of this directory did
 */
record Succession(List<Long> former) {
    Succession {
        former = List.copyOf(former);
    }

    /** The succession of the node with these records. If it was in no cluster, the node before it is named instead. */
    static Succession of(RecordSet records) {
        boolean belonged = records.membership().value().isPresent();
        return new Succession(
                belonged
                        ? records.identity().value().map(StoredIdentity::nodeId).stream()
                                .toList()
                        : records.incarnation().value().map(Incarnation::former).orElse(List.of()));
    }
}
