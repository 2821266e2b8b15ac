package dev.quorumvip.cli.events;

/** The words that agents use for why something is, or has happened, in sentences for people. */
final class MoveReasonText {
    private MoveReasonText() {}

    /** Why a virtual IP moved; the word itself, if a newer agent has it. */
    static String ofMove(String reason) {
        return switch (reason) {
            case "FIRST_ASSIGNMENT" -> "first assignment";
            case "SESSION_EXPIRED" -> "the holder was down, cut off or suspended";
            case "NODE_RESTARTED" -> "the agent was restarted";
            case "NODE_STOPPING" -> "the agent was stopped";
            case "INTERFACE_LOST" -> "the link was down, isolated or losing packets";
            case "BIND_FAILED" -> "the address could not be added to the interface";
            case "VIP_CHANGED" -> "the definition was changed";
            case "VIP_DELETED" -> "it was deleted";
            case "MEMBER_LEAVING" -> "the holder was removed from the cluster";
            case "MOVED" -> "a user requested the move";
            case "DRAINED" -> "the holder was drained";
            case "NOT_SELECTED" -> "nodes or nodeSelector now excludes the holder";
            case "PREEMPTED" -> "a node with a higher priority became available";
            case "UNITS_NOT_LISTED" -> "the holder listed no units for it";
            case "SEPARATED" -> "the virtual IPs of its group were separated";
            case "REBALANCED" -> "the virtual IPs were rebalanced";
            case "UNHEALTHY" -> "a health check failed on the holder";
            case "ADDRESS_CONFLICT" -> "a host outside the cluster used the address";
            case "ADVERTISE_FAILED" -> "the holder could not advertise the address";
            default -> reason;
        };
    }
}
