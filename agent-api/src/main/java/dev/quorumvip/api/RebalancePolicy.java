package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Once (the default) rebalances now. Always rebalances whenever the distribution becomes uneven. Never stops all
 * rebalancing, including a run in progress.
 */
public enum RebalancePolicy {
    /** Now, until they are spread. */
    @JsonProperty("once")
    ONCE,
    /** From now on, whenever they are not. */
    @JsonProperty("always")
    ALWAYS,
    /** No more; also ends what is under way. */
    @JsonProperty("never")
    NEVER
}
