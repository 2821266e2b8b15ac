package dev.quorumvip.agent.cli;

/** The words that agents use for why something is, or has happened, in sentences for people. */
final class Reasons {
    private Reasons() {}

    /** Why a virtual IP moved; the word itself, if a newer agent has it. */
    static String ofMove(String reason) {
        return switch (reason) {
            case "FIRST_ASSIGNMENT" -> "nobody had it";
            case "SESSION_EXPIRED" -> "its machine was dead, cut off or paused";
            case "NODE_RESTARTED" -> "its agent was restarted";
            case "NODE_STOPPING" -> "its agent was stopped";
            case "INTERFACE_LOST" -> "its link was down, cut off or lost many packets";
            case "BIND_FAILED" -> "it could not be added to the interface";
            case "VIP_CHANGED" -> "its definition was changed";
            case "VIP_DELETED" -> "it was deleted";
            case "MEMBER_LEAVING" -> "its machine was removed from the cluster";
            case "MOVED" -> "a user requested it";
            case "DRAINED" -> "its machine was drained";
            case "NOT_SELECTED" -> "its nodes or nodeSelector exclude its machine";
            case "PREEMPTED" -> "a machine with a higher priority could have it";
            case "REBALANCED" -> "its machine had more than others";
            case "UNHEALTHY" -> "its health checks failed there";
            case "ADDRESS_CONFLICT" -> "a non-member had the address";
            case "ADVERTISE_FAILED" -> "its machine could not advertise it";
            default -> reason;
        };
    }
}
