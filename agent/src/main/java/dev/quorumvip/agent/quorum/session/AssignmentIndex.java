package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The VIPs that are assigned to each session, sorted by name. The list of a session stays the same object until its
 * assignments change, so that readers can skip it.
 *
 * <p>An assignment asks for a probe unless this process has seen the VIP in service. After the whole cluster was down, no process
 * has, and another machine may have been given the address meanwhile.
 */
final class AssignmentIndex {
    private final Map<SessionId, SortedMap<String, AssignedVip>> bySession = new HashMap<>();
    private final Map<SessionId, List<AssignedVip>> lists = new HashMap<>();
    private ClusterState indexed = ClusterState.unfounded();

    /** Grants under which a node has reported a VIP on its interface. */
    private final Set<GrantNumber> held = new HashSet<>();

    /** VIPs that were held under an earlier grant. */
    private final Set<String> served = new HashSet<>();

    void held(GrantNumber grant) {
        held.add(grant);
    }

    /** Whether this process has seen the VIP on an interface. */
    boolean wasServed(Vip vip) {
        return served.contains(vip.name()) || isHeld(vip);
    }

    private boolean isHeld(Vip vip) {
        return vip.assignment()
                .filter(assignment -> held.contains(assignment.grant()))
                .isPresent();
    }

    /** The assignments of {@code session}. Only the difference to the state of the last call is processed. */
    List<AssignedVip> of(ClusterState state, SessionId session) {
        for (Changed vip : VipChanges.between(indexed, state)) {
            update(vip);
        }
        if (state.lastGrant() > indexed.lastGrant()
                && held.size() > 2 * state.vips().size()) {
            forgetEndedGrants(state);
        }
        indexed = state;
        SortedMap<String, AssignedVip> vips = bySession.get(session);
        return vips == null ? List.of() : lists.computeIfAbsent(session, s -> List.copyOf(vips.values()));
    }

    private void update(Changed vip) {
        if (vip.after().isEmpty()) {
            served.remove(vip.name());
        } else if (vip.before().filter(this::isHeld).isPresent()) {
            served.add(vip.name());
        }
        Optional<SessionId> before = vip.before().flatMap(Vip::assignment).map(Assignment::session);
        Optional<SessionId> after = vip.after().flatMap(Vip::assignment).map(Assignment::session);
        before.filter(session -> !after.equals(before)).ifPresent(session -> remove(session, vip.name()));
        vip.after()
                .ifPresent(is ->
                        is.assignment().ifPresent(assignment -> put(assignment.session(), assigned(is, assignment))));
    }

    /** A VIP that is kept without a quorum may rightly be on its former holder. */
    private AssignedVip assigned(Vip vip, Assignment assignment) {
        AssignedVip logged = AssignedVip.of(vip, assignment);
        return wasServed(vip) || vip.definition().onQuorumLoss() == QuorumLossPolicy.KEEP
                ? logged
                : withProbe(logged, Optional.of(vip.definition().conflictPolicy()));
    }

    static AssignedVip withProbe(AssignedVip vip, Optional<ConflictPolicy> policy) {
        return new AssignedVip(
                vip.vip(), vip.grant(), vip.addresses(), vip.interfaceChoice(), vip.revoked(), policy, vip.change());
    }

    private void forgetEndedGrants(ClusterState state) {
        Set<GrantNumber> current = state.vips().values().stream()
                .flatMap(vip -> vip.assignment().stream())
                .map(Assignment::grant)
                .collect(Collectors.toSet());
        held.removeIf(grant -> grant.value() <= state.lastGrant() && !current.contains(grant));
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
