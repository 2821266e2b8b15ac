package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.member.ClusterStatusReport.View;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.agent.runtime.MemberNames.Named;

/** Keeps {@link MemberNames} current, from this node's replica or from the leader's view. */
final class LogNames {
    private LogNames() {}

    static void learn(ClusterState state) {
        if (state.founded()) {
            MemberNames.update(state.members().values().stream()
                    .map(member -> new Named(
                            member.id(), member.name(), member.address().toString()))
                    .toList());
        }
    }

    static void learn(View view) {
        MemberNames.update(view.members().stream()
                .map(member -> new Named(new NodeId(member.id()), member.name(), member.address()))
                .toList());
    }
}
