package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.api.MemberLabels;
import java.util.function.Predicate;

/**
 * Restricts voting to the members of a Kubernetes control plane, if there are any, and to their witnesses. The agents of other
 * nodes start only when the control plane's VIP is served. If that needed their votes, nothing would start after a power outage.
 */
final class ControlPlaneVotes {
    private ControlPlaneVotes() {}

    /** Whether the cluster has a member of a control plane. */
    static boolean apply(ClusterState state) {
        return state.members().values().stream().anyMatch(member -> member.ofControlPlane() && !member.leaving());
    }

    /** Which nodes may vote. */
    static Predicate<NodeId> allowed(ClusterState state) {
        return apply(state)
                ? node ->
                        state.member(node).filter(ControlPlaneVotes::needsNoVip).isPresent()
                : node -> true;
    }

    private static boolean needsNoVip(Member member) {
        return member.ofControlPlane() || MemberLabels.isWitness(member.labels());
    }
}
