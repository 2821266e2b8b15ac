package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.membership.Tolerance.Cause;
import dev.quorumvip.agent.quorum.membership.Tolerance.Limit;
import dev.quorumvip.agent.quorum.nodes.NodeTable.PortResults;
import dev.quorumvip.agent.quorum.nodes.ProofResults;
import dev.quorumvip.agent.quorum.reach.PortWatch.Blocked;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Calculates how many failures the cluster survives. After them it must still have a majority of the voters, a majority of
 * the Raft group, enough former voters to settle the last change, and a member that can hold VIPs. Only members
 * count that are known to reach each other, whose rehearsals pass, and whose log follows.
 *
 * @param raft the members of the Raft group
 * @param live members that answer
 * @param stopping members whose agents are stopping
 * @param eligible members that report that they can hold VIPs
 * @param changing whether the voters are being changed, or are about to be
 */
record QuorumHealth(
        ClusterState state,
        Set<NodeId> raft,
        Set<NodeId> live,
        Set<NodeId> stopping,
        PortResults ports,
        ProofResults proofs,
        Set<NodeId> eligible,
        boolean changing,
        int most) {

    Tolerance tolerance() {
        Set<NodeId> healthy = connected();
        healthy.removeIf(proofs::cannotWrite);
        healthy.removeAll(proofs.withoutLog());
        Tolerance atBest = tolerance(healthy);
        boolean unknown = healthy.removeIf(
                node -> ports.untested().contains(node) || proofs.missing().contains(node));
        int certain = unknown ? tolerance(healthy).failures() : atBest.failures();
        if (certain == atBest.failures()) {
            return atBest;
        }
        Limit limit = proofs.missing().isEmpty()
                ? limit(Cause.LINKS_UNTESTED, List.of())
                : limit(Cause.UNPROVEN, proofs.missing());
        return new Tolerance(certain, true, Optional.of(limit).filter(any -> certain == 0));
    }

    /**
     * The running members without those that break the most links, until all remaining links work. A blocked link between a
     * voter and another member counts against the other member.
     */
    private Set<NodeId> connected() {
        Set<NodeId> connected = new HashSet<>(live);
        connected.removeAll(stopping);
        List<Blocked> broken = new ArrayList<>(ports.blocked());
        while (true) {
            broken.removeIf(link -> !connected.contains(link.from()) || !connected.contains(link.to()));
            if (broken.isEmpty()) {
                return connected;
            }
            List<NodeId> voters = broken.stream()
                    .filter(link -> state.isVoter(link.from()) && state.isVoter(link.to()))
                    .flatMap(link -> Stream.of(link.to(), link.from()))
                    .toList();
            if (voters.isEmpty()) {
                broken.forEach(link -> connected.remove(state.isVoter(link.to()) ? link.from() : link.to()));
            } else {
                connected.remove(Collections.max(voters, Comparator.comparing(n -> Collections.frequency(voters, n))));
            }
        }
    }

    private Tolerance tolerance(Set<NodeId> healthy) {
        Set<NodeId> voters = state.voters().orElseThrow().members().keySet();
        int failures = Math.min(beyondMajority(voters, healthy), beyondMajority(raft, healthy));
        if (state.settling().isPresent()) {
            Set<NodeId> former = state.settling().get().members().keySet();
            failures = Math.min(failures, among(former, healthy) - Math.ceilDiv(former.size(), 2));
        }
        if (failures <= 0) {
            return new Tolerance(0, changing, Optional.of(ofQuorum(healthy)));
        }
        List<NodeId> holders = staying(m ->
                healthy.contains(m.id()) && eligible.contains(m.id()) && !m.drained() && !proofs.cannotGate(m.id()));
        if (state.vips().isEmpty()) {
            return new Tolerance(failures, changing, Optional.empty());
        }
        if (holders.size() <= 1) {
            return new Tolerance(0, changing, Optional.of(limit(Cause.TOO_FEW_HOLDERS, holders)));
        }
        TimelyMajorities timely = new TimelyMajorities(state.voters().orElseThrow(), healthy, holders, proofs);
        List<NodeId> distant = timely.distant();
        int survived = Math.min(failures, distant.isEmpty() ? holders.size() - 1 : timely.failures());
        return new Tolerance(
                survived, changing, survived > 0 ? Optional.empty() : Optional.of(limit(Cause.DISTANT, distant)));
    }

    private static int beyondMajority(Set<NodeId> group, Set<NodeId> healthy) {
        return among(group, healthy) - (group.size() / 2 + 1);
    }

    private static int among(Set<NodeId> group, Set<NodeId> healthy) {
        return (int) group.stream().filter(healthy::contains).count();
    }

    private Limit ofQuorum(Set<NodeId> healthy) {
        Predicate<NodeId> allowed = ControlPlaneVotes.allowed(state);
        Predicate<Member> mayVote = m -> allowed.test(m.id()) || state.isVoter(m.id());
        List<NodeId> all = staying(mayVote);
        if (changing) {
            return limit(Cause.VOTERS_CHANGING, List.of());
        } else if (most == 1) {
            return limit(Cause.ONE_VOTER_ALLOWED, List.of());
        } else if (all.size() < 3) {
            return limit(ControlPlaneVotes.apply(state) ? Cause.SMALL_CONTROL_PLANE : Cause.TOO_FEW_MEMBERS, all);
        }
        return Stream.of(
                        limit(Cause.SILENT, staying(mayVote.and(m -> !live.contains(m.id())))),
                        limit(Cause.STOPPING, staying(mayVote.and(m -> stopping.contains(m.id())))),
                        limit(Cause.DISK, staying(mayVote.and(m -> proofs.cannotWrite(m.id())))),
                        limit(
                                Cause.WITHOUT_LOG,
                                staying(m -> proofs.withoutLog().contains(m.id()) && isConnected(m.id()))),
                        // A port test takes a very long round trip for a blocked port.
                        limit(
                                Cause.DISTANT,
                                staying(mayVote.and(
                                        m -> !healthy.contains(m.id()) && proofs.isDistant(m.id(), eligible)))),
                        limit(Cause.BLOCKED, staying(mayVote.and(m -> !healthy.contains(m.id())))),
                        limit(Cause.DRAINED, staying(mayVote.and(Member::drained))))
                .filter(limit -> !limit.nodes().isEmpty())
                .findFirst()
                .orElseGet(() -> limit(Cause.UNEXPLAINED, List.of()));
    }

    /** A blocked port stops the log too, and is the better explanation. */
    private boolean isConnected(NodeId node) {
        return connected().contains(node);
    }

    private List<NodeId> staying(Predicate<Member> which) {
        return state.members().values().stream()
                .filter(m -> !m.leaving() && which.test(m))
                .map(Member::id)
                .toList();
    }

    private Limit limit(Cause cause, Collection<NodeId> nodes) {
        List<String> voters = names(state.voters().orElseThrow().members().keySet());
        return new Limit(
                cause,
                names(nodes),
                voters.stream().findFirst().filter(any -> voters.size() == 1),
                proofs.leaseNeeded(eligible));
    }

    private List<String> names(Collection<NodeId> nodes) {
        return nodes.stream()
                .flatMap(node -> state.member(node).stream())
                .map(Member::name)
                .sorted()
                .toList();
    }
}
