package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState.Applied;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** The rules for members and voters. */
final class MembershipRules {
    private MembershipRules() {}

    static Applied add(ClusterState state, Command.AddMember c) {
        if (state.removed().contains(c.node())) {
            return state.refuse(RefusalCause.MEMBER_REMOVED);
        }
        Member known = state.members().get(c.node());
        if (known != null && !known.address().equals(c.address())) {
            return state.refuse(RefusalCause.ADDRESS_CHANGED);
        }
        if (known != null) {
            return known.canBeCalled(c.name(), state)
                    ? ClusterState.accept(state.withMember(known.named(c.name())))
                    : state.acceptUnchanged();
        }
        ClusterState next = state;
        for (Member other : state.members().values()) {
            if (other.address().equals(c.address())) {
                // An address has only one agent. So the member with the other id has lost its data directory.
                next = next.withMember(other.withLeaving());
            } else if (other.name().equals(c.name()) && !other.leaving()) {
                return state.refuse(RefusalCause.NAME_TAKEN);
            }
        }
        return ClusterState.accept(next.withMember(Member.joined(c.node(), c.name(), c.address())));
    }

    /** Adds a node to replace its own earlier identity, which no agent uses any more. */
    static Applied succeed(ClusterState state, Command.SucceedMember c) {
        Member former = c.former().equals(c.node()) ? null : state.members().get(c.former());
        ClusterState next = former == null ? state : state.withMember(former.withLeaving());
        Applied added = add(next, new Command.AddMember(c.node(), c.name(), c.address()));
        return added.outcome() instanceof Outcome.Refused(RefusalCause cause) ? state.refuse(cause) : added;
    }

    static Applied startRemoval(ClusterState state, Command.StartRemoval c) {
        Member member = state.members().get(c.node());
        if (member == null) {
            return state.removed().contains(c.node())
                    ? state.acceptUnchanged()
                    : state.refuse(RefusalCause.UNKNOWN_MEMBER);
        }
        boolean othersStay = state.members().values().stream().anyMatch(m -> !m.leaving() && !m.id().equals(c.node()));
        return othersStay
                ? ClusterState.accept(state.withMember(member.withLeaving()))
                : state.refuse(RefusalCause.LAST_MEMBER);
    }

    static Applied change(ClusterState state, NodeId node, UnaryOperator<Member> change) {
        Member member = state.members().get(node);
        return member == null
                ? state.refuse(RefusalCause.UNKNOWN_MEMBER)
                : ClusterState.accept(state.withMember(change.apply(member)));
    }

    static Applied drop(ClusterState state, Command.DropMember c) {
        Member member = state.members().get(c.node());
        if (member == null) {
            return state.removed().contains(c.node())
                    ? state.acceptUnchanged()
                    : state.refuse(RefusalCause.UNKNOWN_MEMBER);
        }
        if (!member.leaving()) {
            return state.refuse(RefusalCause.MEMBER_NOT_LEAVING);
        }
        if (state.isVoter(c.node())) {
            return state.refuse(RefusalCause.STILL_VOTER);
        }
        if (state.isHolder(c.node())) {
            return state.refuse(RefusalCause.STILL_HOLDER);
        }
        SortedMap<NodeId, Member> members = new TreeMap<>(state.members());
        members.remove(c.node());
        SortedSet<NodeId> removed = new TreeSet<>(state.removed());
        removed.add(c.node());
        return ClusterState.accept(state.withMembers(members, removed));
    }

    /**
     * Opens a new epoch. The term increases with each leader, and the count within a term, so that a former leader cannot
     * interfere.
     */
    static Applied openReconfiguration(ClusterState state, Command.OpenReconfiguration c) {
        return c.epoch().compareTo(state.reconfiguration()) > 0
                ? ClusterState.accept(state.withReconfiguration(c.epoch()))
                : state.refuse(RefusalCause.STALE_RECONFIGURATION);
    }

    /**
     * Changes one voter at a time, and only after the previous change has settled. See docs/internals/PROTOCOL.md, "Why never
     * two".
     */
    static Applied changeVoters(ClusterState state, Command.ChangeVoters c) {
        VoterSet current = state.currentVoters();
        if (!current.version().equals(c.from())) {
            return state.refuse(RefusalCause.STALE_VOTER_SET);
        }
        if (state.settling().isPresent()) {
            return state.refuse(RefusalCause.NOT_SETTLED);
        }
        if (c.voters().isEmpty() || current.distance(c.voters()) != 1) {
            return state.refuse(RefusalCause.NOT_ONE_CHANGE);
        }
        for (NodeId voter : c.voters().keySet()) {
            Member member = state.members().get(voter);
            if (member == null) {
                return state.refuse(RefusalCause.UNKNOWN_MEMBER);
            }
            if (!member.address().equals(c.voters().get(voter))) {
                return state.refuse(RefusalCause.ADDRESS_CHANGED);
            }
            if (!current.contains(voter) && member.leaving()) {
                return state.refuse(RefusalCause.MEMBER_LEAVING);
            }
        }
        if (!state.reconfiguration().equals(c.epoch())) {
            return state.refuse(RefusalCause.STALE_RECONFIGURATION);
        }
        return ClusterState.accept(
                state.withVoters(new VoterSet(current.version().next(), c.voters()), Optional.of(current)));
    }

    static Applied settled(ClusterState state, Command.Settled c) {
        VoterSet current = state.currentVoters();
        if (!current.version().equals(c.version())) {
            return state.refuse(RefusalCause.STALE_VOTER_SET);
        }
        return ClusterState.accept(state.withVoters(current, Optional.empty()));
    }
}
