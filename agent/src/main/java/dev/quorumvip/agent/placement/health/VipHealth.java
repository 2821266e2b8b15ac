package dev.quorumvip.agent.placement.health;

import java.util.Collection;

/** Whether this node can serve a VIP, by the VIP's checks. */
public enum VipHealth {
    /**
     * No check fails, and at least one has no state yet. The node should not get the VIP, but keeps it if it has it.
     */
    UNKNOWN,
    /** All checks pass, or there are none. */
    PASSING,
    /** At least one check fails. */
    FAILING;

    /** The health of a VIP whose checks have these states. */
    public static VipHealth of(Collection<CheckState> checks) {
        if (checks.contains(CheckState.FAILING)) {
            return FAILING;
        }
        return checks.contains(CheckState.UNKNOWN) ? UNKNOWN : PASSING;
    }
}
