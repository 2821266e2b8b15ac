package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Body of {@code GET /v1/cluster}: where one agent stands. The same as in {@link NodeStatus}, without what grows with
 * the cluster.
 *
 * @param node who answers
 * @param clusterId names the cluster; null before the node belongs to one
 * @param state where the node stands
 * @param quorum whether a majority of the voters answers it
 * @param leader the Raft leader; null when none is known
 * @param timing the failover timing
 * @param featureLevel what the cluster's agents can read of each other, as {@link FeatureLevelStatus} explains; null before
 *     the node belongs to a cluster, and from agents of 0.1.0
 * @param failureTolerance how many failures the cluster survives; null unless the node is a voter with a quorum, and from
 *     agents before 0.3.0
 */
public record ClusterStanding(
        NodeIdentity node,
        @Nullable String clusterId,
        MembershipState state,
        QuorumStatus quorum,
        @Nullable LeaderStatus leader,
        TimingStatus timing,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer featureLevel,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FailureTolerance failureTolerance) {
    /** As in 0.2.0. */
    public ClusterStanding(
            NodeIdentity node,
            @Nullable String clusterId,
            MembershipState state,
            QuorumStatus quorum,
            @Nullable LeaderStatus leader,
            TimingStatus timing,
            @Nullable Integer featureLevel) {
        this(node, clusterId, state, quorum, leader, timing, featureLevel, null);
    }

    /** As in 0.1.0. */
    public ClusterStanding(
            NodeIdentity node,
            @Nullable String clusterId,
            MembershipState state,
            QuorumStatus quorum,
            @Nullable LeaderStatus leader,
            TimingStatus timing) {
        this(node, clusterId, state, quorum, leader, timing, null);
    }
}
