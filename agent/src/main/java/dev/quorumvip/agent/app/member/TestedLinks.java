package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.membership.MembershipController;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The links that a member tests: a voter those to all members, any other node those to the voters. */
record TestedLinks(AgentParts parts, ClusterMember member, MembershipController membership, BooleanSupplier raftRuns)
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
    public Set<NodeId> voters() {
        return member.session().voters().members().keySet();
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
    public boolean allRead() {
        return member.level().covers(FeatureLevel.THIRD)
                || (state().isVoter(parts.self()) && membership.movesVotes(state()));
    }

    @Override
    public boolean listening() {
        return raftRuns.getAsBoolean();
    }

    private ClusterState state() {
        return parts.consensus().applied().state();
    }
}
