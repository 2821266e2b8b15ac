package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * dqlite-vip's status.
 *
 * @param id The ID of the answering member.
 * @param leaderId The ID of the node that holds the virtual IP named default. If that virtual IP is not defined, the value
 *     is the ID of the Raft leader. The value is 0 if the virtual IP is unassigned or there is no quorum.
 * @param isLeader Whether leader_id is the ID of the answering member.
 */
public record DqliteStatus(
        @Schema(min = 1, max = Schema.MAX_ID) long id,
        @JsonProperty("leader_id") @Schema(min = 0) long leaderId,
        @JsonProperty("is_leader") boolean isLeader,
        @JsonProperty("cluster_members") List<Member> clusterMembers) {
    public DqliteStatus {
        clusterMembers = List.copyOf(clusterMembers);
    }

    /** The same facts as in {@code status}, in dqlite-vip's words. */
    public static DqliteStatus of(NodeStatus status) {
        long self = status.node().id();
        long leaderId = status.quorum().state() == QuorumState.CONFIRMED ? leader(status) : 0;
        List<Member> members = status.members().stream()
                .map(member -> new Member(member.id(), member.address(), member.role()))
                .toList();
        return new DqliteStatus(self, leaderId, leaderId != 0 && leaderId == self, members);
    }

    private static long leader(NodeStatus status) {
        for (VipStatus vip : status.vips()) {
            if (vip.name().equals(DqliteVip.NAME) && !vip.beingDeleted()) {
                HolderStatus holder = vip.holder();
                return holder == null ? 0 : holder.id();
            }
        }
        LeaderStatus leader = status.leader();
        return leader == null ? 0 : leader.id();
    }

    /**
     * One of dqlite-vip's cluster members.
     *
     * @param address host:port
     */
    public record Member(
            @Schema(min = 1, max = Schema.MAX_ID) long id, String address, Role role) {}
}
