package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.api.FailureTolerance;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Calculates how many failures the cluster survives. After them it must still have a majority of the voters, a majority of
 * the Raft group, enough former voters to settle the last change, and a member that can hold VIPs.
 *
 * @param raft the members of the Raft group
 * @param healthy members that answer, can be reached, and are not stopping
 * @param eligible members that report that they can hold VIPs
 * @param changing whether the voters are being changed, or are about to be
 */
record QuorumHealth(
        ClusterState state, Set<NodeId> raft, Set<NodeId> healthy, Set<NodeId> eligible, boolean changing, int most) {

    FailureTolerance tolerance() {
        VoterSet voters = state.voters().orElseThrow();
        int ofQuorum = Math.min(beyondMajority(voters.members().keySet()), beyondMajority(raft));
        if (state.settling().isPresent()) {
            Set<NodeId> former = state.settling().get().members().keySet();
            ofQuorum = Math.min(ofQuorum, healthyAmong(former) - Math.ceilDiv(former.size(), 2));
        }
        if (ofQuorum <= 0) {
            return new FailureTolerance(0, changing, quorumAdvice(voters));
        }
        if (state.vips().isEmpty()) {
            return new FailureTolerance(ofQuorum, changing, null);
        }
        List<String> holders = state.members().values().stream()
                .filter(m -> healthy.contains(m.id()) && eligible.contains(m.id()) && !m.drained() && !m.leaving())
                .map(Member::name)
                .toList();
        return holders.size() > 1
                ? new FailureTolerance(Math.min(ofQuorum, holders.size() - 1), changing, null)
                : new FailureTolerance(
                        0,
                        changing,
                        (holders.isEmpty() ? "no member" : "only node " + holders.getFirst())
                                + " can hold virtual IPs. Undrain a member, repair a member's interface, or add a machine");
    }

    private int beyondMajority(Set<NodeId> group) {
        return healthyAmong(group) - (group.size() / 2 + 1);
    }

    private int healthyAmong(Set<NodeId> group) {
        return (int) group.stream().filter(healthy::contains).count();
    }

    private String quorumAdvice(VoterSet voters) {
        List<NodeId> staying = state.members().values().stream()
                .filter(m -> !m.leaving())
                .map(Member::id)
                .toList();
        List<NodeId> missing =
                staying.stream().filter(n -> !healthy.contains(n)).toList();
        List<NodeId> drained = staying.stream()
                .filter(n -> state.member(n).orElseThrow().drained())
                .toList();
        String only = voters.members().size() == 1 ? names(voters.members().keySet()) + " is the only voter; " : "";
        if (changing) {
            return "the voters are being changed; wait until the change is complete";
        } else if (most == 1) {
            return only + "raise --max-voters to 3 or more on all agents";
        } else if (staying.size() < 3) {
            return only + "add " + (staying.size() == 2 ? "a third machine" : "two more machines")
                    + " with 'quorumvip members add'. One of the three machines may be a witness";
        } else if (!missing.isEmpty()) {
            return names(missing)
                    + " cannot be reached. Start the agent there and open its cluster port. Alternatively, add a machine";
        } else if (!drained.isEmpty()) {
            return only + "undrain " + names(drained) + ", or add machines";
        }
        return only + "check the leader's log to find out why no other member becomes a voter";
    }

    private String names(Collection<NodeId> nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ")
                + nodes.stream()
                        .map(n -> state.member(n).map(Member::name).orElse(n.toString()))
                        .sorted()
                        .collect(Collectors.joining(", "));
    }
}
