package dev.quorumvip.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The feature level determines which features the cluster can use. The level rises automatically when all members support
 * the next level. Until then, requests that need a higher level are rejected. Omitted if the answering node does not know
 * the level. After a rise, agents of older releases cannot take part.
 *
 * @param level The cluster's current level.
 * @param newest The highest level that the answering agent supports.
 * @param keptDownBy Members that keep the cluster from reaching the newest level. At the newest level, the members that are
 *     too old for it and receive no virtual IPs.
 * @param risesInMillis Milliseconds until the level rises, provided that no member restarts or stops answering. Null if the
 *     level will not rise.
 */
public record FeatureLevelStatus(
        @Schema(min = 1) int level,
        @Schema(min = 1) int newest,
        List<LaggingMember> keptDownBy,
        @Nullable @Schema(min = 0) Long risesInMillis) {
    public FeatureLevelStatus {
        keptDownBy = List.copyOf(keptDownBy);
    }
}
