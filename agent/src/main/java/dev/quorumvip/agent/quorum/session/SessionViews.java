package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What this node's replica of the log says about each node's session, in the form in which it is sent to that node.
 * Every answer to a renewal contains it.
 */
public final class SessionViews {
    private final AssignmentIndex assignments = new AssignmentIndex();
    private final Map<NodeId, AssignmentPages> pages = new HashMap<>();

    /** A node, which may be this one, has listed VIPs that are on its interfaces. */
    public void heard(Message.Renew renew) {
        renew.holding().forEach(holding -> assignments.held(holding.grant()));
    }

    /** Whether this process has seen the VIP on an interface. Until then, each new holder probes it. */
    public boolean wasServed(Vip vip) {
        return assignments.wasServed(vip);
    }

    /**
     * Everything that {@code node} needs to know about its session.
     *
     * @param fallback the newest voter set that this node heard of, used while its own replica is still empty
     * @return empty if this node knows no voter set at all
     */
    public Optional<Knowledge> about(
            NodeId node, Consensus.Applied applied, Optional<NodeId> leader, Optional<VoterSet> fallback) {
        ClusterState state = applied.state();
        if (state.voters().isEmpty()) {
            return fallback.map(v -> new Knowledge(node, 0, leader, v, MemberState.UNKNOWN, 0, List.of()));
        }
        SessionId session = state.member(node).flatMap(Member::session).orElse(null);
        return Optional.of(new Knowledge(
                node,
                applied.index(),
                leader,
                state.voters().get(),
                memberState(state, node),
                session == null ? 0 : session.epoch(),
                session == null ? List.of() : assignments.of(state, session)));
    }

    /**
     * The same, with the assignments that {@link AssignmentPages} chooses for the next answer to a renewal.
     *
     * @param learned grants that the renewing session certainly knows of
     */
    public Optional<Knowledge> partAbout(
            SessionId renewing,
            Predicate<GrantNumber> learned,
            Consensus.Applied applied,
            Optional<NodeId> leader,
            Optional<VoterSet> fallback) {
        return about(renewing.node(), applied, leader, fallback)
                .map(whole -> pages.computeIfAbsent(renewing.node(), first -> new AssignmentPages())
                        .next(whole, whole.openEpoch() == renewing.epoch() ? learned : grant -> false));
    }

    private static MemberState memberState(ClusterState state, NodeId node) {
        if (state.members().containsKey(node)) {
            return MemberState.MEMBER;
        }
        return state.removed().contains(node) ? MemberState.REMOVED : MemberState.UNKNOWN;
    }
}
