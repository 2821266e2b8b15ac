package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recovery.
 *
 * @param clusterId The new cluster.
 * @param formerClusterId The cluster that was replaced.
 * @param saved Omitted after a recovery, and by agents before 0.4.0.
 * @param founder The cluster address of the agent that founded the new cluster. If that is not the answering agent, another
 *     recovery has won, and this machine must rejoin. Omitted by agents before 0.5.0.
 */
public record Recovered(
        String clusterId,
        String formerClusterId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SavedVips saved,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String founder) {
    /** As in 0.4.0. */
    public Recovered(String clusterId, String formerClusterId, @Nullable SavedVips saved) {
        this(clusterId, formerClusterId, saved, null);
    }

    public Recovered(String clusterId, String formerClusterId) {
        this(clusterId, formerClusterId, null);
    }
}
