package dev.quorumvip.api;

import java.time.Instant;

/**
 * The identity of the answering node.
 *
 * @param id A random ID that is generated when the data directory is created. A node whose data directory is erased receives
 *     a new ID.
 * @param name Default: the host name.
 * @param clusterAddress host:port
 * @param startedAt When the process started, according to this node's clock.
 */
public record NodeIdentity(
        @Schema(min = 1, max = Schema.MAX_ID) long id,
        String name,
        String clusterAddress,
        String version,
        Instant startedAt) {}
