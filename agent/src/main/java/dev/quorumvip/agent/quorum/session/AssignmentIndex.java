package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The VIPs that are assigned to each session, sorted by name. The list of a session stays the same object until its
 * assignments change, so that readers can skip it.
 */
final class AssignmentIndex {
    private final Map<SessionId, SortedMap<String, AssignedVip>> bySession = new HashMap<>();
    private final Map<SessionId, List<AssignedVip>> lists = new HashMap<>();
    private ClusterState indexed = ClusterState.unfounded();

    /** The assignments of {@code session}. Only the difference to the state of the last call is processed. */
    List<AssignedVip> of(ClusterState state, SessionId session) {
        for (Changed vip : VipChanges.between(indexed, state)) {
            update(vip);
        }
        indexed = state;
        SortedMap<String, AssignedVip> vips = bySession.get(session);
        return vips == null ? List.of() : lists.computeIfAbsent(session, s -> List.copyOf(vips.values()));
    }

    private void update(Changed vip) {
        Optional<SessionId> before = vip.before().flatMap(Vip::assignment).map(Assignment::session);
        Optional<SessionId> after = vip.after().flatMap(Vip::assignment).map(Assignment::session);
        before.filter(session -> !after.equals(before)).ifPresent(session -> remove(session, vip.name()));
        vip.after()
                .ifPresent(is -> is.assignment()
                        .ifPresent(assignment -> put(assignment.session(), AssignedVip.of(is, assignment))));
    }

    private void put(SessionId session, AssignedVip vip) {
        AssignedVip before =
                bySession.computeIfAbsent(session, none -> new TreeMap<>()).put(vip.vip(), vip);
        if (!vip.equals(before)) {
            lists.remove(session);
        }
    }

    private void remove(SessionId session, String name) {
        bySession.computeIfPresent(session, (s, vips) -> {
            vips.remove(name);
            return vips.isEmpty() ? null : vips;
        });
        lists.remove(session);
    }
}
