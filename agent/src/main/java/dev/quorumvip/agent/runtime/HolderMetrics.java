package dev.quorumvip.agent.runtime;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** The metrics of this node's lease and of the VIPs that it holds. */
public interface HolderMetrics {
    /** A majority of voters has acknowledged a renewal. */
    void renewalAcknowledged(Duration roundTrip);

    /** Records how much of the lease was left. The negative {@code margin} of an expired lease counts as 0. */
    void leaseExtended(Duration margin);

    void leaseValid(boolean valid);

    void leaseExpired();

    /** Sets whether a majority of the voters answers this node. */
    void quorum(boolean confirmed);

    /** Sets whether this node holds {@code vip}. */
    void holds(String vip, boolean held);

    /** Sets which VIPs this node keeps without a lease. */
    void keeps(Collection<String> vips);

    /** Removes the series of a VIP that was deleted. */
    void forget(String vip);

    /** Sets, for each VIP with health checks, whether they pass on this node. Empty if that is not known yet. */
    void healths(Map<String, Optional<Boolean>> passingByName);

    /**
     * Counts an address conflict that this node has detected.
     *
     * @param kind {@code before_claim}, {@code while_held} or {@code seen_by_witness}
     */
    void conflict(String kind);

    /** The kernel refused to add or to extend an address, with this error number. */
    void netlinkError(int errno);
}
