package dev.quorumvip.api;

import org.jspecify.annotations.Nullable;

/**
 * How many machines may fail now, whichever they are, without the cluster ceasing to serve.
 *
 * @param failures 0 or more
 * @param changing whether votes are being moved. Wait for its end before you switch a machine off
 * @param advice why no failure is survived, and what to do; null if {@code failures} is above 0
 */
public record FailureTolerance(
        int failures, boolean changing, @Nullable String advice) {
    /** For example {@code survives 1 failure}. */
    public String summary() {
        return "survives " + failures + (failures == 1 ? " failure" : " failures");
    }
}
