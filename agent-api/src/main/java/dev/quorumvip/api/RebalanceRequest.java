package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How to spread virtual IPs.
 *
 * @param together How many virtual IPs may move at the same time. Default: 1.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RebalanceRequest(
        @Nullable RebalancePolicy policy,
        @Nullable @Schema(min = 1, max = 100) Integer together) {}
