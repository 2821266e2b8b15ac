package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import org.jspecify.annotations.Nullable;

/**
 * Whether a virtual IP moves from a healthy holder to a node with a higher priority.
 *
 * @param delay In the mode delayed, how long the higher-priority node must be continuously available before the move. The
 *     range is 100ms to 24h.
 */
@JsonInclude(Include.NON_NULL)
public record PreemptionSpec(
        @Nullable @Schema(values = {"never", "always", "delayed"})
        String mode,

        @Nullable @Schema(example = "1s") String delay) {}
