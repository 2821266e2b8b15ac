package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Determines whether an agent is running at a silent member's address, so that the advice is accurate. Must be used on the loop.
 */
record SilentMembers(LifecycleMachine<?> lifecycle, NodeSetup setup) {
    /**
     * Queries the view's silent members. Returns true if one was queried for the first time, so its answer is worth waiting for.
     */
    boolean ask(View view) {
        boolean first = false;
        for (MemberStatus member : silent(view)) {
            first |= lifecycle.askState(ClusterAddress.parse(member.address()));
        }
        return first;
    }

    /** The silent members whose agents are known to run, by name. */
    Map<String, PeerState> running(View view) {
        List<Diagnostic> refused = setup.portProblems().get();
        Map<String, PeerState> running = new TreeMap<>();
        for (MemberStatus member : silent(view)) {
            ClusterAddress address = ClusterAddress.parse(member.address());
            if (refused.contains(new MachineDiagnostic.OtherSecret(address.ip()))) {
                running.put(member.name(), PeerState.OTHER_SECRET);
            }
            lifecycle
                    .stateAt(address)
                    .ifPresent(answer -> running.put(
                            member.name(),
                            answer.state().isLost() || answer.node().value() == member.id()
                                    ? answer.state()
                                    : PeerState.NEW_NODE));
        }
        return running;
    }

    private static List<MemberStatus> silent(View view) {
        return view.members().stream()
                .filter(member -> !member.self() && !Boolean.TRUE.equals(member.live()))
                .toList();
    }
}
