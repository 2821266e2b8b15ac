package dev.quorumvip.operator.quorum;

import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.operator.agents.AgentPod;
import java.util.Optional;

/**
 * An agent's last answer about its cluster.
 *
 * @param agent the agent's Pod
 * @param standing the answer; empty if the agent could not be reached
 * @param trouble why it could not be reached; empty if it could, or has not been asked yet
 */
public record AgentSight(AgentPod agent, Optional<ClusterStanding> standing, Optional<String> trouble) {
    /** For an agent that answered. */
    public static AgentSight of(AgentPod agent, ClusterStanding standing) {
        return new AgentSight(agent, Optional.of(standing), Optional.empty());
    }

    /** For an agent that could not be reached. */
    public static AgentSight unreached(AgentPod agent, String trouble) {
        return new AgentSight(agent, Optional.empty(), Optional.of(trouble));
    }

    static AgentSight unasked(AgentPod agent) {
        return new AgentSight(agent, Optional.empty(), Optional.empty());
    }

    boolean isUnasked() {
        return standing.isEmpty() && trouble.isEmpty();
    }

    /** The same answer, with the current state of the agent's Pod. */
    AgentSight by(AgentPod now) {
        return new AgentSight(now, standing, trouble);
    }

    public Optional<MembershipState> state() {
        return standing.map(ClusterStanding::state);
    }

    /** The cluster to which it belongs. */
    public Optional<String> clusterId() {
        return standing.flatMap(s -> Optional.ofNullable(s.clusterId()));
    }

    /** Whether it belongs to another cluster than this one. */
    public boolean isAstray(String cluster) {
        return clusterId().filter(own -> !own.equals(cluster)).isPresent();
    }

    /** The address for other agents, as {@code HOST:PORT}. */
    public Optional<String> clusterAddress() {
        return standing.map(s -> s.node().clusterAddress());
    }

    /** Whether it reaches a majority of the voters. */
    public boolean confirmed() {
        return standing.filter(s -> s.quorum().state() == QuorumState.CONFIRMED).isPresent();
    }

    /** Whether it considers itself the Raft leader. */
    public boolean leads() {
        return standing.filter(
                        s -> s.leader() != null && s.leader().id() == s.node().id())
                .isPresent();
    }
}
