package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;

/**
 * Checks whether a node's lease timing is the one that a VIP needs. Each node has one lease for all its VIPs, so a VIP
 * cannot have its own timing.
 */
public final class Timings {
    private Timings() {}

    /** Whether a node with this timing may hold the VIP. */
    public static boolean suit(VipDefinition definition, LeaseTiming timing) {
        return definition
                .failoverProfile()
                .map(needed -> FailoverProfile.valueOf(needed.name()))
                .filter(needed -> !needed.timing().equals(timing))
                .isEmpty();
    }
}
