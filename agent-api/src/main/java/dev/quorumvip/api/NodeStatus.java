package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Body of {@code GET /v1/status}: all that one agent can vouch for.
 *
 * @param node who answers
 * @param clusterId names the cluster; null before the node belongs to one
 * @param state where the node stands
 * @param quorum whether a majority of the voters answers it
 * @param leader the Raft leader; null when none is known
 * @param voterSetVersion the version of the voter set this node has applied; 0 before there is one
 * @param session this node's session; null when it has none
 * @param timing the failover timing
 * @param fence what takes an address out of service at the deadline, from fast to sure
 * @param rebalancing whether virtual IPs are moved to spread them evenly
 * @param vips every virtual IP
 * @param members every member
 * @param warnings some of the findings as sentences, for clients before 0.3.0
 * @param featureLevel what the cluster's agents can read of each other; null when the answering node cannot tell, and from
 *     agents of 0.1.0
 * @param failureTolerance how many failures the cluster survives; null when the answering node cannot tell, and from agents
 *     before 0.3.0
 * @param blockedPorts cluster ports that members cannot reach; null while a new member is being tested, when the
 *     answering node cannot tell, and from agents before 0.3.0
 * @param verdict the findings in two lines; null from agents before 0.3.0
 * @param findings all that is wrong on any member, worst first; null from agents before 0.3.0
 */
public record NodeStatus(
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

    /** As in 0.2.0. */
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
            @Nullable FeatureLevelStatus featureLevel) {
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
                null,
                null);
    }

    /** As in 0.1.0. */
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
            List<String> warnings) {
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
