package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells a waiting node to create or join a cluster. Specify either initialPeers or join.
 *
 * @param initialPeers The cluster addresses of all initial members, including this node. Send the same list to every initial
 *     member. The order does not matter.
 * @param join Cluster addresses of members of the cluster to join. The node's own address does not count.
 */
@JsonInclude(Include.NON_NULL)
public record ClusterRequest(
        @Nullable @Schema(min = 1, max = 7, example = "['10.0.0.1:8800','10.0.0.2:8800','10.0.0.3:8800']")
        List<String> initialPeers,

        @Nullable @Schema(min = 1, max = 32, example = "['10.0.0.1:8800','10.0.0.2:8800','10.0.0.3:8800']")
        List<String> join) {
    public ClusterRequest {
        initialPeers = initialPeers == null ? null : List.copyOf(initialPeers);
        join = join == null ? null : List.copyOf(join);
    }

    /** To found a cluster with these, the node itself among them. */
    public static ClusterRequest found(List<String> initialPeers) {
        return new ClusterRequest(initialPeers, null);
    }

    /** To join the cluster of these. */
    public static ClusterRequest join(List<String> members) {
        return new ClusterRequest(null, members);
    }
}
