package dev.quorumvip.agent.placement;

/**
 * The result of a VIP's role check on one node, as that node reported it last.
 *
 * @param fromNanos when the report arrived
 * @param untilNanos when the node was last heard
 */
public record RoleReport(Result result, long fromNanos, long untilNanos) {
    static final RoleReport UNKNOWN = new RoleReport(Result.UNKNOWN, 0, 0);

    /** The result of the check. */
    public enum Result {
        UNKNOWN,
        PASSES,
        FAILS,
        /** The agent has just started, and the service may still come up with the role. */
        FAILS_SO_FAR,
        /** The check has just begun to fail during a dispute, and the service may return with the role. */
        JUST_LOST
    }

    /** Whether both reports were current at the same time. A node that died before the other one reported is no rival. */
    boolean overlaps(RoleReport other) {
        return untilNanos - other.fromNanos >= 0 && other.untilNanos - fromNanos >= 0;
    }
}
