package dev.quorumvip.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Body of {@code GET /v1/cluster/recovery}: what a recovery on this node would do, and whether it is possible now.
 *
 * @param clusterId the cluster that would be replaced; null if this node is in none
 * @param recoveredFrom the cluster that this node's cluster has replaced; null if this node knows of none
 * @param refusal why a recovery would be refused; null if it is possible
 * @param logIndex how new this node's definitions are; 0 if it has none
 * @param vips the names of the virtual IPs that the new cluster would start with
 * @param members the other members, as far as this node knows them
 * @param warnings what would be risked or lost, as sentences for people
 */
public record RecoveryPlan(
        @Nullable String clusterId,
        @Nullable String recoveredFrom,
        @Nullable String refusal,
        long logIndex,
        List<String> vips,
        List<Peer> members,
        List<String> warnings) {
    public RecoveryPlan {
        vips = List.copyOf(vips);
        members = List.copyOf(members);
        warnings = List.copyOf(warnings);
    }

    /**
     * Another member.
     *
     * @param name its address if its name is not known
     * @param answers whether it has answered just now
     * @param newer whether it has newer definitions than this node
     */
    public record Peer(String name, String address, boolean voter, boolean answers, boolean newer) {}
}
