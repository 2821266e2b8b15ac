package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code POST /v1/cluster/recovery} and {@code POST /v1/cluster/rejoin}.
 *
 * @param clusterId the new cluster
 * @param formerClusterId the cluster that it replaces
 * @param saved the definitions that a node gives up when it rejoins. Null if it has none or has rejoined before, after a
 *     recovery, and from agents before 0.4.0
 */
public record Recovered(
        String clusterId,
        String formerClusterId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SavedVips saved) {
    public Recovered(String clusterId, String formerClusterId) {
        this(clusterId, formerClusterId, null);
    }
}
