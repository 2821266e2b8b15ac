package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds out whether an agent runs where a member does not answer, so that the advice is no guess. Call it on the agent's loop. */
record SilentMembers(LifecycleMachine<?> lifecycle, NodeSetup setup) {
    /** Asks the silent members of the view. Returns whether first answers are worth waiting for. */
    boolean ask(View view) {
        FeatureLevelStatus level = view.featureLevel();
        boolean first = false;
        for (MemberStatus member : silent(view)) {
            first |= level != null && lifecycle.askState(ClusterAddress.parse(member.address()), level.level());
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
