package dev.quorumvip.agent.quorum.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How many failures the cluster can tolerate.
 *
 * @param changing whether the number is about to change: votes are being moved, or links are being tested
 * @param limit why the cluster tolerates no failure; empty if it tolerates at least one
 */
public record Tolerance(int failures, boolean changing, Optional<Limit> limit) {

    /**
     * @param nodes the names of the affected members
     * @param leaseNeeded the lease duration with which no voter would be too distant
     */
    public record Limit(Cause cause, List<String> nodes, Optional<String> onlyVoter, Duration leaseNeeded) {}

    public enum Cause {
        VOTERS_CHANGING,
        /** The only voter waits to give its vote to the node. */
        ONLY_VOTE_MOVING,
        LINKS_UNTESTED,
        /** The nodes have not reported the results of their rehearsals yet. */
        UNPROVEN,
        /** The setting {@code max-voters} is 1. */
        ONE_VOTER_ALLOWED,
        /** The nodes are the only members. */
        TOO_FEW_MEMBERS,
        /** The nodes are the only machines of a control plane, and no others may vote. */
        SMALL_CONTROL_PLANE,
        SILENT,
        STOPPING,
        /** The nodes run, but a link between them and a voter is blocked. */
        BLOCKED,
        /** The nodes cannot write to their disks. */
        DISK,
        /** The nodes vote, but do not receive the log. */
        WITHOUT_LOG,
        /** The nodes' votes arrive too late for a failover. */
        DISTANT,
        DRAINED,
        /** Only these nodes can hold VIPs. */
        TOO_FEW_HOLDERS,
        UNEXPLAINED
    }
}
