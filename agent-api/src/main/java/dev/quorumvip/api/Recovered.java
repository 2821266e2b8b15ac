package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recovery.
 *
 * @param clusterId The new cluster.
 * @param formerClusterId The cluster that was replaced.
 * @param saved Omitted after a recovery, and by agents before 0.4.0.
 */
public record Recovered(
        String clusterId,
        String formerClusterId,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SavedVips saved) {
    public Recovered(String clusterId, String formerClusterId) {
        this(clusterId, formerClusterId, null);
    }
}
