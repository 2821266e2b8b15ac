package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The state of one agent. This is the part of NodeStatus that does not grow with the cluster.
 *
 * @param clusterId Null before the node belongs to a cluster.
 * @param leader Null if no leader is known.
 * @param featureLevel The cluster's feature level. Omitted before the node belongs to a cluster. Agents of 0.1.0 omit this
 *     field.
 * @param failureTolerance Agents before 0.3.0 omit this field.
 * @param admission Present while the node asks to join a cluster. Agents before 0.4.0 omit this field.
 */
public record ClusterStanding(
        NodeIdentity node,
        @Nullable String clusterId,
        MembershipState state,
        QuorumStatus quorum,
        @Nullable LeaderStatus leader,
        TimingStatus timing,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable @Schema(nullable = true)
        Integer featureLevel,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FailureTolerance failureTolerance,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AdmissionStatus admission) {
    /** As in 0.3.0. */
    public ClusterStanding(
            NodeIdentity node,
            @Nullable String clusterId,
            MembershipState state,
            QuorumStatus quorum,
            @Nullable LeaderStatus leader,
            TimingStatus timing,
            @Nullable Integer featureLevel,
            @Nullable FailureTolerance failureTolerance) {
        this(node, clusterId, state, quorum, leader, timing, featureLevel, failureTolerance, null);
    }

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
