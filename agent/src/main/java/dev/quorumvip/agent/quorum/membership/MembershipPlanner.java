package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Plans the next step towards the intended lease voters, Raft group and members. The Raft group follows the lease voters.
 *
 * <p>A node joins the Raft group before it becomes a lease voter, and leaves it after it has stopped being one. So the nodes that
 * can expire a lease can always commit the expiry. The Raft group also grows to the next odd size before the voters do: a change
 * of the voter set takes as long as a lease, and the failure of one node must not stop the log in that time. For the same reason
 * it shrinks only after the voters have reached an odd size: until then, a former voter that returns can make up the majority
 * that completes the change or rolls it back.
 *
 * <p>A proposed change of voters may commit late, when the node that it adds has already left the Raft group again. The group and
 * the voters could then diverge until the leader is not a voter, gets no renewals and can do nothing. So a leader opens a new
 * {@link ReconfigurationEpoch} for each change. Older changes that have not committed by then never will.
 */
public final class MembershipPlanner {
    private MembershipPlanner() {}

    /** One step. The next one is planned when this one has taken effect. */
    public sealed interface Step {
        /** Propose this command. */
        record Propose(Command command) implements Step {}

        /** Change the Raft group by one member. */
        record ChangeRaft(SortedMap<NodeId, RaftMember> members) implements Step {}

        /** Transfer leadership, because this leader misses renewals or holds VIPs. */
        record TransferLeadership(NodeId to) implements Step {}

        /** Step down: this leader is not a lease voter, and knows no live voter that could take over. */
        record StepDown() implements Step {}
    }

    /**
     * The leader's view of the cluster.
     *
     * @param raft the members of the Raft group
     * @param live members whose renewals arrive, with the number of their Raft peer
     * @param nodes which members can vote
     * @param recent live members heard from since the voters last changed. Others may have failed while that was survivable
     * @param retired whether the leader has stopped acknowledging renewals under the current voter set
     * @param heirs members that could lead next
     * @param suspectsOwnLink whether the leader's own link may be losing many datagrams
     * @param self the leader
     * @param own the epoch that this leader has opened and not used yet
     * @param next the epoch to open next, newer than all that this leader has tried to open
     * @param rules how many members, and which, become voters
     */
    public record View(
            ClusterState state,
            SortedMap<NodeId, RaftMember> raft,
            SortedMap<NodeId, RaftMember> live,
            Availability nodes,
            Set<NodeId> recent,
            boolean retired,
            Successors heirs,
            boolean suspectsOwnLink,
            NodeId self,
            Optional<ReconfigurationEpoch> own,
            ReconfigurationEpoch next,
            VoterRules rules) {}

    public static Optional<Step> next(View view) {
        Optional<VoterSet> voters = view.state.voters();
        if (voters.isEmpty() || view.raft.isEmpty()) {
            return Optional.empty();
        }
        if (!voters.get().contains(view.self)) {
            // A witness is not among the successors, but may be the only voter.
            Stream<NodeId> others =
                    view.live.keySet().stream().filter(n -> !view.nodes.unfit().contains(n));
            return transfer(view, voters.get(), Stream.concat(view.heirs.all(), others))
                    .or(() -> Optional.of(new Step.StepDown()));
        }
        return reconfigure(view, voters.get()).or(() -> drop(view)).or(() -> leaveHolder(view, voters.get()));
    }

    private static Optional<Step> reconfigure(View view, VoterSet voters) {
        Optional<Step> step = trimRaft(view, voters, n -> isDeadForGood(view, n))
                .or(() -> changeVoters(view, voters))
                .or(() -> trimRaft(view, voters, n -> voters.members().size() % 2 == 1 && !mayVoteSoon(view, n)));
        if (step.isEmpty()) {
            return step;
        }
        int own = view.own
                .map(epoch -> epoch.compareTo(view.state.reconfiguration()))
                .orElse(-1);
        if (own < 0) {
            return Optional.of(new Step.Propose(new Command.OpenReconfiguration(view.next)));
        }
        // An epoch newer than the state's has been committed, but is not applied here yet.
        return own == 0 ? step : Optional.empty();
    }

    private static Optional<Step> changeVoters(View view, VoterSet voters) {
        return VoterPlanner.next(view.state, view.nodes, view.self, view.raft.keySet(), view.rules)
                .or(() -> replaceRetiredSet(view, voters))
                .filter(change -> !leavesOnlyUnheardVoter(view, voters, change))
                .map(change -> switch (change) {
                    case VoterPlanner.Change.Remove(NodeId node) -> propose(view, voters, voters.without(node));
                    case VoterPlanner.Change.Add(NodeId node) -> add(view, voters, node);
                });
    }

    /** A voter that failed during the last change still counts as live for a moment. With the only vote, it would end the cluster. */
    private static boolean leavesOnlyUnheardVoter(View view, VoterSet voters, VoterPlanner.Change change) {
        return change instanceof VoterPlanner.Change.Remove(NodeId removed)
                && voters.members().size() == 2
                && voters.without(removed).members().keySet().stream().noneMatch(view.recent::contains);
    }

    /** A single voter has retired its set for a change that did not commit. No lease is renewed until there is another set. */
    private static Optional<VoterPlanner.Change> replaceRetiredSet(View view, VoterSet voters) {
        if (!view.retired
                || voters.members().size() > 1
                || view.state.settling().isPresent()) {
            return Optional.empty();
        }
        return view.live.keySet().stream()
                .filter(n -> !voters.contains(n) && !VoterPlanner.isLeaving(view.state, n))
                .min(Comparator.comparing(n -> !view.raft.containsKey(n)))
                .map(VoterPlanner.Change.Add::new);
    }

    private static Step add(View view, VoterSet voters, NodeId node) {
        RaftMember wanted = view.live.get(node);
        RaftMember present = view.raft.get(node);
        if (wanted == null) {
            throw new IllegalArgumentException("the planner chose " + node + ", which is not live");
        }
        if (present == null) {
            return joinRaft(view, node);
        }
        if (!present.equals(wanted)) {
            // The node has returned as a new Raft peer. The old one has to be removed first.
            return new Step.ChangeRaft(without(view.raft, node));
        }
        Optional<NodeId> companion =
                view.raft.size() % 2 == 0 ? spareOutsideRaft(view, voters, node) : Optional.empty();
        if (companion.isPresent()) {
            return joinRaft(view, companion.get());
        }
        return propose(view, voters, voters.with(node, wanted.address()));
    }

    private static Step propose(View view, VoterSet voters, VoterSet next) {
        return new Step.Propose(
                new Command.ChangeVoters(view.state.reconfiguration(), voters.version(), next.members()));
    }

    /** The member that would become a voter after {@code newcomer}. */
    private static Optional<NodeId> spareOutsideRaft(View view, VoterSet voters, NodeId newcomer) {
        Set<NodeId> then = new HashSet<>(voters.members().keySet());
        then.add(newcomer);
        return view.nodes.spares(view.state).stream()
                .filter(n -> !then.contains(n) && !view.raft.containsKey(n))
                .min(view.nodes
                        .fittestFirst(view.state)
                        .thenComparing(new Zones(view.state, view.rules, then).fewestFirst()));
    }

    /** Removes a non-voter from the Raft group, preferring a dead one. */
    private static Optional<Step> trimRaft(View view, VoterSet voters, Predicate<NodeId> which) {
        return view.raft.keySet().stream()
                .filter(n -> !voters.contains(n) && which.test(n) && leavesQuorum(view, n))
                .min(Comparator.comparing(view.nodes.live()::contains))
                .map(extra -> new Step.ChangeRaft(without(view.raft, extra)));
    }

    /** Whether a live majority remains after the removal. Raft starts a removal without checking this, and cannot undo it. */
    private static boolean leavesQuorum(View view, NodeId removed) {
        Set<NodeId> rest = without(view.raft, removed).keySet();
        return rest.stream().filter(view.recent::contains).count() > rest.size() / 2;
    }

    /**
     * Whether a node is leaving and dead. Such a node raises the Raft group's quorum size without voting, so it is removed before
     * others join.
     */
    private static boolean isDeadForGood(View view, NodeId node) {
        return !view.live.containsKey(node) && VoterPlanner.isLeaving(view.state, node);
    }

    /**
     * Whether a node may become a voter soon. While a change of voters settles, the next one cannot be planned, and
     * nodes that were prepared for it stay in the group.
     */
    private static boolean mayVoteSoon(View view, NodeId node) {
        return view.state.settling().isPresent()
                && view.nodes.spares(view.state).contains(node);
    }

    /** Transfers leadership to the first of these nodes that can lead. */
    private static Optional<Step> transfer(View view, VoterSet voters, Stream<NodeId> heirs) {
        return heirs.filter(n -> !n.equals(view.self) && voters.contains(n) && view.raft.containsKey(n))
                .<Step>map(Step.TransferLeadership::new)
                .findFirst();
    }

    /**
     * Removes a member that is leaving, after the change of voters has settled. Until then, the node must still answer requests.
     */
    private static Optional<Step> drop(View view) {
        if (view.state.settling().isPresent()) {
            return Optional.empty();
        }
        return view.state.members().values().stream()
                .filter(Member::leaving)
                .map(Member::id)
                .filter(n -> !view.state.isVoter(n) && !view.raft.containsKey(n) && !view.state.isHolder(n))
                .<Step>map(n -> new Step.Propose(new Command.DropMember(n)))
                .findFirst();
    }

    /**
     * Moves leadership away from a node that holds VIPs, so that the failure of one machine does not cause a failover and an
     * election at once. This moves no VIP, and can wait for a first-choice successor.
     *
     * <p>If the leader suspects its own link, any successor is acceptable. Only another leader can determine whether the VIPs
     * should move.
     */
    private static Optional<Step> leaveHolder(View view, VoterSet voters) {
        if (!view.state.isHolder(view.self) || view.state.settling().isPresent()) {
            return Optional.empty();
        }
        return transfer(view, voters, view.heirs.firstChoice().filter(n -> !view.state.isHolder(n)))
                .or(() -> view.suspectsOwnLink ? transfer(view, voters, view.heirs.all()) : Optional.empty());
    }

    /** Adds a live node's Raft peer to the group. */
    private static Step joinRaft(View view, NodeId node) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>(view.raft);
        members.put(node, Objects.requireNonNull(view.live.get(node)));
        return new Step.ChangeRaft(members);
    }

    private static SortedMap<NodeId, RaftMember> without(Map<NodeId, RaftMember> raft, NodeId node) {
        SortedMap<NodeId, RaftMember> members = new TreeMap<>(raft);
        members.remove(node);
        return members;
    }

    /**
     * The members that could lead next.
     *
     * @param able members that were heard from recently and, as far as is known, can lead
     * @param secondChoice those of them that should lead only if no other can
     */
    public record Successors(Set<NodeId> able, Set<NodeId> secondChoice) {

        public Successors {
            able = Set.copyOf(able);
            secondChoice = Set.copyOf(secondChoice);
        }

        /** All successors, with the first choices first. */
        public Stream<NodeId> all() {
            return new TreeSet<>(able).stream().sorted(Comparator.comparing(secondChoice::contains));
        }

        public Stream<NodeId> firstChoice() {
            return all().filter(node -> !secondChoice.contains(node));
        }
    }
}
