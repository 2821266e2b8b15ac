package dev.quorumvip.api;

/**
 * This node's session in the lease protocol.
 *
 * @param epoch The session's number in the log, or 0 while the session is being opened.
 * @param leaseRemainingMillis Milliseconds until the lease expires. The value is 0 if the node has no valid lease.
 */
public record SessionStatus(
        @Schema(min = 0) long epoch,
        SessionState state,
        @Schema(min = 0) long leaseRemainingMillis) {}
