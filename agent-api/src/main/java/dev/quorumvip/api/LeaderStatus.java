package dev.quorumvip.api;

/**
 * The Raft leader as this node sees it. The leader is not necessarily the holder of a virtual IP.
 *
 * @param term The Raft term of the answering node.
 */
public record LeaderStatus(
        @Schema(min = 1, max = Schema.MAX_ID) long id,
        String name,
        @Schema(min = 0) long term) {}
