package dev.quorumvip.agent.model.state;

/**
 * Why a VIP stays on a holder that it should leave. It is for display only.
 *
 * @param despite why it should leave
 */
public record Stay(TransitionReason despite, Reason reason) {
    /** What keeps it there. The last three apply when only health checks with a weight fail. */
    public enum Reason {
        PAUSED,
        /** No other node, or not the requested one, can have it. */
        NO_SUCCESSOR,
        NO_HIGHER_PRIORITY,
        NO_PREEMPTION,
        PREEMPTION_DELAYED
    }
}
