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

    /** For people: why it should leave, and why it does not. */
    public String text() {
        return problem() + ", but " + obstacle();
    }

    /** For people: why it should leave. */
    public String problem() {
        return switch (despite) {
            case UNHEALTHY -> "a health check fails there";
            case ADVERTISE_FAILED -> "that node cannot advertise the VIP";
            case DRAINED -> "that node is drained";
            case INTERFACE_LOST -> "no other machine on the segment answers that node";
            case NOT_SELECTED -> "the VIP's definition excludes that node";
            case MOVED -> "a move was requested";
            default -> "that node cannot serve the VIP";
        };
    }

    /** For people: why it does not leave. */
    public String obstacle() {
        return switch (reason) {
            case PAUSED -> "it is paused";
            case NO_SUCCESSOR ->
                despite == TransitionReason.MOVED
                        ? "the requested node cannot hold the VIP"
                        : "no other node can hold the VIP";
            case NO_HIGHER_PRIORITY -> "no other node has a higher priority";
            case NO_PREEMPTION -> "the VIP's preemption policy is 'never'";
            case PREEMPTION_DELAYED -> "the node with a higher priority has not been stable for long enough";
        };
    }
}
