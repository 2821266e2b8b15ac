package dev.quorumvip.api;

/**
 * The failover timing.
 *
 * @param profile fast, balanced, conservative or custom
 * @param leaseMillis How long an acknowledged renewal lets the holder serve.
 * @param renewMillis The interval between renewals.
 * @param promiseMillis How long a voter promises not to end this node's session.
 */
public record TimingStatus(
        String profile,
        @Schema(min = 0) long leaseMillis,
        @Schema(min = 0) long renewMillis,
        @Schema(min = 0) long promiseMillis) {}
