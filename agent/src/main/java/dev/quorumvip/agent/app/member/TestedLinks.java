package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The links that a member tests: a voter those to all members, any other node those to the voters. */
record TestedLinks(AgentParts parts, ClusterMember member, MemberMessenger messenger, BooleanSupplier raftRuns)
        implements PortWatch.Cluster {
    @Override
    public Map<NodeId, ClusterAddress> targets() {
        Map<NodeId, ClusterAddress> targets =
                new TreeMap<>(member.session().voters().members());
        if (targets.containsKey(parts.self())) {
            state().members().forEach((node, other) -> targets.put(node, other.address()));
        }
        targets.remove(parts.self());
        return targets;
    }

    @Override
    public void report(Message.Unreachable ports) {
        messenger.tellPorts(ports);
    }

    @Override
    public boolean heard(NodeId node) {
        long now = parts.loop().now();
        Duration span = parts.timing().leaseDuration().multipliedBy(2);
        return member.peers().heardWithin(node, span, now)
                || member.session()
                        .lastAnswerFrom(node)
                        .filter(at -> now - at <= span.toNanos())
                        .isPresent();
    }

    @Override
    public boolean listening() {
        return raftRuns.getAsBoolean();
    }

    private ClusterState state() {
        return parts.consensus().applied().state();
    }
}
