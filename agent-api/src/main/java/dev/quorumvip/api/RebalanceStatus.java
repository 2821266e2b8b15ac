package dev.quorumvip.api;

/**
 * How many virtual IPs may move at the same time during rebalancing. The value is 0 if rebalancing is off.
 *
 * @param once The limit for a one-time rebalance, which ends when the virtual IPs are evenly spread.
 * @param always The limit for continuous rebalancing.
 */
public record RebalanceStatus(
        @Schema(min = 0) int once, @Schema(min = 0) int always) {
    /** They stay where they are. */
    public static final RebalanceStatus OFF = new RebalanceStatus(0, 0);
}
