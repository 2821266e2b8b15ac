package dev.quorumvip.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a recovery on this node would do.
 *
 * @param clusterId The cluster that would be replaced.
 * @param recoveredFrom The cluster that this node's cluster has replaced.
 * @param refusal Why a recovery would be refused; null if it is possible.
 * @param logIndex The log index of this node's VIP definitions, or 0 if the node has none.
 * @param vips The virtual IPs that the new cluster would start with.
 * @param members The other members that this node knows.
 * @param warnings The risks of the recovery, including data that would be lost.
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
     * Another member, as seen before a recovery.
     *
     * @param name The address if the name is unknown.
     * @param answers Whether the member has just answered.
     * @param newer Whether the member has newer definitions than this node.
     */
    public record Peer(String name, String address, boolean voter, boolean answers, boolean newer) {}
}
