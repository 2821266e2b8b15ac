package dev.quorumvip.api;

import org.jspecify.annotations.Nullable;

/**
 * How many machines can fail now without stopping the cluster. Omitted if there is no quorum. A node that does not vote also
 * omits this object from /v1/cluster.
 *
 * @param failures The number of failures that the cluster survives.
 * @param changing Whether the set of voters is changing. Wait until the change is complete before you switch off a machine.
 * @param advice Why the cluster cannot survive a failure, and what to do. Null if failures is greater than 0.
 */
public record FailureTolerance(
        @Schema(min = 0) int failures,
        boolean changing,
        @Nullable String advice) {
    /** For example {@code survives 1 failure}. */
    public String summary() {
        return "survives " + failures + (failures == 1 ? " failure" : " failures");
    }
}
