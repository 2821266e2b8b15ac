package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The state of one agent. This is the part of NodeStatus that does not grow with the cluster.
 *
 * @param clusterId Null before the node belongs to a cluster.
 * @param leader Null if no leader is known.
 * @param featureLevel The cluster's feature level. Omitted before the node belongs to a cluster.
 * @param admission Present while the node asks to join a cluster.
 * @param dataDirectory The agent's data directory, from which 'quorumvip members add' reads the cluster secret.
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
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AdmissionStatus admission,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String dataDirectory) {}
