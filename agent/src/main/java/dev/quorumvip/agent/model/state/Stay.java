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
        return "the virtual IP stays on its node although " + problem() + ": " + obstacle();
    }

    /** For people: why it should leave. */
    public String problem() {
        return switch (despite) {
            case UNHEALTHY -> "a health check fails there";
            case ADVERTISE_FAILED -> "that node cannot advertise the address";
            case DRAINED -> "that node is drained";
            case INTERFACE_LOST -> "that node cannot reach any other machine on the network segment";
            case NOT_SELECTED -> "the virtual IP's definition excludes that node";
            case MOVED -> "a move was requested";
            default -> "that node cannot serve the virtual IP";
        };
    }

    /** For people: why it does not leave. */
    public String obstacle() {
        return switch (reason) {
            case PAUSED -> "the virtual IP is paused";
            case NO_SUCCESSOR ->
                despite == TransitionReason.MOVED
                        ? "the requested node cannot hold the virtual IP"
                        : "no other node can hold the virtual IP";
            case NO_HIGHER_PRIORITY -> "no other node has a higher priority";
            case NO_PREEMPTION -> "the virtual IP's preemption policy is 'never'";
            case PREEMPTION_DELAYED -> "the preemption delay of the preferred node has not passed yet";
        };
    }
}
