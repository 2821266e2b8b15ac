package dev.quorumvip.agent.model.events;

import dev.quorumvip.agent.model.state.Stay;
import dev.quorumvip.agent.model.state.TransitionReason;

/** Why a VIP stays on its holder, for the event and for the finding. */
public final class StayText {
    private StayText() {}

    /** Why the VIP should move, and why it does not. The text follows "although". */
    public static String reasons(Stay stay) {
        String despite = switch (stay.despite()) {
            case UNHEALTHY -> "a health check fails there";
            case ADVERTISE_FAILED -> "that node cannot advertise the address";
            case DRAINED -> "that node is drained";
            case INTERFACE_LOST -> "that node cannot reach any other machine on the network segment";
            case NOT_SELECTED -> "the virtual IP's definition excludes that node";
            case MOVED -> "a move was requested";
            default -> "that node cannot serve the virtual IP";
        };
        String because = switch (stay.reason()) {
            case PAUSED -> "the virtual IP is paused";
            case NO_SUCCESSOR ->
                stay.despite() == TransitionReason.MOVED
                        ? "the requested node cannot hold the virtual IP"
                        : "no other node can hold the virtual IP";
            case NO_HIGHER_PRIORITY -> "no other node has a higher priority";
            case NO_PREEMPTION -> "the virtual IP's preemption policy is 'never'";
            case PREEMPTION_DELAYED -> "the preemption delay of the preferred node has not passed yet";
        };
        return despite + ": " + because;
    }
}
