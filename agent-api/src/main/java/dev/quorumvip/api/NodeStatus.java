package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node and its cluster, as far as the answering agent can confirm it.
 *
 * @param clusterId Null before the node belongs to a cluster.
 * @param leader Null if no leader is known.
 * @param voterSetVersion The version of the voter set, or 0 if no voter set exists yet.
 * @param session Null if this node has no session.
 * @param fence The mechanisms that stop serving an address when the lease ends, fastest first.
 * @param warnings Some of the findings, as text. Each is a human-readable warning with a suggested action.
 * @param blockedPorts Cluster ports that members cannot reach. Omitted if the answering node does not know, or while a new
 *     member is being tested.
 * @param findings The problems found on all members, most severe first.
 */
public record NodeStatus(
        NodeIdentity node,
        @Nullable String clusterId,
        MembershipState state,
        QuorumStatus quorum,
        @Nullable LeaderStatus leader,
        @Schema(min = 0) long voterSetVersion,
        @Nullable SessionStatus session,
        TimingStatus timing,
        List<FenceLayer> fence,
        RebalanceStatus rebalancing,
        List<VipStatus> vips,
        List<MemberStatus> members,
        List<String> warnings,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FeatureLevelStatus featureLevel,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FailureTolerance failureTolerance,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<BlockedPort> blockedPorts,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Verdict verdict,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Finding> findings) {
    public NodeStatus {
        fence = List.copyOf(fence);
        vips = List.copyOf(vips);
        members = List.copyOf(members);
        warnings = List.copyOf(warnings);
        blockedPorts = blockedPorts == null ? null : List.copyOf(blockedPorts);
        findings = findings == null ? null : List.copyOf(findings);
    }

    /** A status without a verdict. */
    public NodeStatus(
            NodeIdentity node,
            @Nullable String clusterId,
            MembershipState state,
            QuorumStatus quorum,
            @Nullable LeaderStatus leader,
            long voterSetVersion,
            @Nullable SessionStatus session,
            TimingStatus timing,
            List<FenceLayer> fence,
            RebalanceStatus rebalancing,
            List<VipStatus> vips,
            List<MemberStatus> members,
            List<String> warnings,
            @Nullable FeatureLevelStatus featureLevel,
            @Nullable FailureTolerance failureTolerance,
            @Nullable List<BlockedPort> blockedPorts) {
        this(
                node,
                clusterId,
                state,
                quorum,
                leader,
                voterSetVersion,
                session,
                timing,
                fence,
                rebalancing,
                vips,
                members,
                warnings,
                featureLevel,
                failureTolerance,
                blockedPorts,
                null,
                null);
    }

    /** The same status with this verdict and these findings. */
    public NodeStatus withVerdict(Verdict newVerdict, List<Finding> newFindings) {
        return new NodeStatus(
                node,
                clusterId,
                state,
                quorum,
                leader,
                voterSetVersion,
                session,
                timing,
                fence,
                rebalancing,
                vips,
                members,
                warnings,
                featureLevel,
                failureTolerance,
                blockedPorts,
                newVerdict,
                newFindings);
    }
}
