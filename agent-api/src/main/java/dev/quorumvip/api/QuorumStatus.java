package dev.quorumvip.api;

import org.jspecify.annotations.Nullable;

/**
 * What this node knows of the quorum.
 *
 * @param lastConfirmedMillisAgo Milliseconds since this node sent the last renewal that a majority acknowledged. Null if no
 *     renewal was acknowledged since the agent started.
 */
public record QuorumStatus(
        QuorumState state, @Nullable @Schema(min = 0) Long lastConfirmedMillisAgo) {}
