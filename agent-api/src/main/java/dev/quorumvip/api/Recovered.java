package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recovery.
 *
 * @param clusterId The new cluster.
 * @param formerClusterId The cluster that was replaced.
 * @param saved Omitted after a recovery.
 * @param founder The cluster address of the agent that founded the new cluster. If that is not the answering agent, another
 *     recovery has won, and this machine must rejoin.
 */
public record Recovered(
        String clusterId,
        String formerClusterId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SavedVips saved,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String founder) {
    public Recovered(String clusterId, String formerClusterId) {
        this(clusterId, formerClusterId, null, null);
    }
}
