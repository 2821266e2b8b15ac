package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.RoleReport.Result;
import dev.quorumvip.api.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which node may get a VIP that has a role check. The last holder may whenever it passes the check. Any other node may
 * only if every other node with a session fails the check, and if it is no {@linkplain Vip#claimants claimant}.
 *
 * <p>Reports end with a session, so they cannot tell a promotion from a stale primary whose rival is restarting. The claimants in
 * the log can. A node stays a claimant until it reports that it has lost the role, or can no longer hold the VIP at all.
 * While it reports that the role may return, a user can end the wait by moving the VIP.
 */
final class RoleClaims {
    private final ClusterState state;
    private final Vip vip;
    private final Eligibility eligibility;

    /** Of the members that the definition selects, because only those run the check. */
    private final SortedMap<NodeId, RoleReport> reports = new TreeMap<>();

    RoleClaims(ClusterState state, Vip vip, Eligibility eligibility) {
        this.state = state;
        this.vip = vip;
        this.eligibility = eligibility;
        state.members().values().stream()
                .filter(member -> vip.definition().selects(member.name(), member.labels()))
                .forEach(member -> reports.put(member.id(), eligibility.role(member.id(), vip)));
    }

    /** The command that brings the claimants in the log up to date; empty if they are. */
    Optional<Command> update() {
        List<NodeId> claimants = claimants();
        return claimants.equals(vip.claimantList())
                ? Optional.empty()
                : Optional.of(new Command.RecordClaimants(vip.name(), vip.claimantList(), claimants));
    }

    /** Why a node that passes the check must not get the VIP. */
    Optional<Obstacle> against(NodeId node) {
        if (vip.lastHolder().equals(Optional.of(node))) {
            return Optional.empty();
        } else if (hasOther(node, Result.PASSES)) {
            return Optional.of(Obstacle.ROLE_CONFLICT);
        } else if (vip.isBarred(node, claimants())) {
            boolean endsSoon = claimants().stream().allMatch(other -> other.equals(node) || hasJustLost(other));
            return Optional.of(endsSoon ? Obstacle.ROLE_MAY_RETURN : Obstacle.ROLE_DISPUTED);
        }
        return hasOther(node, Result.UNKNOWN) ? Optional.of(Obstacle.ROLE_UNCONFIRMED) : Optional.empty();
    }

    private boolean hasOther(NodeId node, Result result) {
        return nodesWith(result)
                .anyMatch(other -> !other.equals(node)
                        && state.member(other).filter(Member::open).isPresent());
    }

    private List<NodeId> claimants() {
        List<NodeId> passing = nodesWith(Result.PASSES).toList();
        List<NodeId> claimants = Stream.concat(
                        vip.claimantList().stream().filter(this::mayHaveRole),
                        passing.stream().filter(node -> passing.stream().anyMatch(other -> areRivals(node, other))))
                .distinct()
                .sorted()
                .toList();
        return claimants.size() > 1 ? claimants : List.of();
    }

    private boolean areRivals(NodeId one, NodeId other) {
        return !one.equals(other) && report(one).overlaps(report(other));
    }

    private boolean mayHaveRole(NodeId node) {
        boolean overruled = hasJustLost(node)
                && vip.target()
                        .filter(to -> report(to).result() == Result.PASSES)
                        .isPresent();
        return reports.containsKey(node) && !confirms(node, Result.FAILS) && !overruled;
    }

    private boolean hasJustLost(NodeId node) {
        return confirms(node, Result.JUST_LOST);
    }

    /** The last report of a silent node may be older than what a former leader knew. */
    private boolean confirms(NodeId node, Result result) {
        return report(node).result() == result && !eligibility.ofNode(node).equals(Optional.of(Obstacle.NOT_LIVE));
    }

    private Stream<NodeId> nodesWith(Result result) {
        return reports.keySet().stream().filter(node -> report(node).result() == result);
    }

    private RoleReport report(NodeId node) {
        return reports.getOrDefault(node, RoleReport.UNKNOWN);
    }
}
